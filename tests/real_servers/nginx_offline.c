/* Preloaded into `nginx -t`, so that a damaged configuration opens no port and sends no DNS query.
 */
#include <arpa/inet.h>
#include <netdb.h>
#include <sys/socket.h>

int bind(int, const struct sockaddr *, socklen_t)
{
    return 0;
}

int listen(int, int)
{
    return 0;
}

int getaddrinfo(const char *name, const char *, const struct addrinfo *, struct addrinfo **pai)
{
    static struct sockaddr_in address = {.sin_family = AF_INET};
    static struct addrinfo result = {
        .ai_family = AF_INET, .ai_addrlen = sizeof address, .ai_addr = (struct sockaddr *)&address};
    *pai = &result;
    return inet_aton(name, &address.sin_addr) ? 0 : EAI_NONAME;
}

void freeaddrinfo(struct addrinfo *)
{
}
