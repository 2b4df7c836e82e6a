// Browsers load no modules from a file's address, so a double click on index.html leads to the page that needs none.
if (location.protocol === 'file:') location.replace(`outage.html${location.hash}`);
