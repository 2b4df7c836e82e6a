"""Turns on HTTP/2 in nginx and in Tomcat. HTTP/3 is not checked, because the nginx of Debian 12 and of conda-forge lack it."""
import os

from answers import Lab, pasted
from operators import Operator, nginx_examples
from pasted_java import SpringApp, compile_java
from workspace import LOOPBACK, Workspace, expect_equal


def trust_new_certificate(workspace: Workspace) -> None:
    workspace.run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=web", "-addext", f"subjectAltName=IP:{LOOPBACK}",
                  "-keyout", "key.pem", "-out", "certificate.pem")
    workspace.environment["CURL_CA_BUNDLE"] = f"{workspace.folder}/certificate.pem"


def point_at(workspace: Workspace, code: str, port: int) -> str:
    # Workspace.fill() knows its own addresses only with the scheme http.
    return workspace.fill(code, {"https://example.com": f"http://{LOOPBACK}:{port}"}).replace("http://", "https://")


@pasted("keep-alive", "nginx-http2")
def http2_after_a_reload_of_nginx(workspace: Workspace, lab: Lab) -> None:
    answer = lab.answer("keep-alive", "protocol")
    steps = answer.steps(block="nginx-http2")
    trust_new_certificate(workspace)
    port = workspace.port()
    paths = "".join(f"{kind}_temp_path {kind};\n" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))

    def configure(lines: str) -> None:
        directives = "\n".join(line for line in lines.splitlines() if not line.startswith("#"))
        workspace.write("nginx.conf", f"""{'user root;' * (os.geteuid() == 0)} daemon off; pid nginx.pid; error_log stderr; events {{}}
            http {{ access_log off; {paths} server {{ {workspace.fill(directives, {'443': f'{LOOPBACK}:{port}'})}
            ssl_certificate certificate.pem; ssl_certificate_key key.pem; return 204; }} }}""")

    configure("listen 443 ssl;")
    workspace.serve(port, "nginx", "-e", "stderr", "-p", workspace.folder, "-c", "nginx.conf")
    reader = Operator(workspace, lambda step: configure(step.code), nginx_examples(workspace, "nginx.conf") | {"example.com": f"{LOOPBACK}:{port}"})
    reader.follow(answer.steps("http3"), stop=("nginx-http3", 1))
    configure("listen 443 ssl; misspelled on;")
    reader.follow(steps, stop=("nginx-http2", 2))

    configure("listen 443 ssl;")
    reader.follow(steps)
    check = reader.localize(steps[-1].code)
    expect_equal(workspace.shell(check.replace("curl", "curl --http1.1")), "HTTP/1.1\n", "the version of an old client")


@pasted("keep-alive", "spring-http2", quick=False)
def http2_in_tomcat(workspace: Workspace, lab: Lab) -> None:
    trust_new_certificate(workspace)
    classes = compile_java(workspace)
    tls = f"server.ssl.certificate=file:{workspace.folder}/certificate.pem\nserver.ssl.certificate-private-key=file:{workspace.folder}/key.pem\n"
    for option, version in (("http1", "1.1"), ("http2", "2")):
        properties, check = lab.answer("keep-alive", "protocol").steps(option, "spring-http2")
        app = SpringApp(workspace, classes, properties=tls + properties.code)
        expect_equal(workspace.shell(point_at(workspace, check.code, app.port)).strip(), version, f"the version of {option}")
