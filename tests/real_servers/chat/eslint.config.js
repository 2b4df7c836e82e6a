// `npm run lint` runs from the repository's root, so that it also reads the example.
import js from '@eslint/js';
import globals from 'globals';

const markup = ['innerHTML', 'outerHTML', 'insertAdjacentHTML'].map(property => ({property, message: 'Users\' text stays text.'}));

export default [
  js.configs.recommended,
  {
    languageOptions: {globals: globals.browser},
    rules: {'eqeqeq': 'error', 'no-restricted-properties': ['error', ...markup], 'no-var': 'error', 'prefer-const': 'error'},
  },
  {files: ['tests/real_servers/chat/*'], languageOptions: {globals: globals.node}},
];
