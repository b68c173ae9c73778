/** Kubernetes' real API server, controllers and scheduler, with etcd. */
import { generateKeyPairSync } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { eventually } from "../../eventually.ts";
import { flags, run, type Server, startServer } from "../programs.ts";
import { bridgeAddress } from "../sandbox.ts";
import { Api } from "./api.ts";

const etcdUrl = "http://127.0.0.1:2379";
const apiUrl = "https://127.0.0.1:6443";

/** Writes the credentials, and points kubectl to them. Returns the administrator's token. */
function writeCredentials(at: (name: string) => string): string {
  // Only the sandbox reaches the API server.
  const token = "administrator-of-the-tests";
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  writeFileSync(at("accounts.key"), privateKey.export({ type: "pkcs1", format: "pem" }));
  writeFileSync(at("tokens.csv"), `${token},admin,admin,system:masters\n`);
  const cluster = { server: apiUrl, "certificate-authority": at("certs/apiserver.crt") };
  const config = {
    clusters: [{ name: "test", cluster }],
    users: [{ name: "test", user: { token } }],
    contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
    "current-context": "test",
  };
  writeFileSync(at("kubeconfig"), JSON.stringify(config));
  Object.assign(process.env, { KUBECONFIG: at("kubeconfig"), KUBECACHEDIR: at("cache") });
  return token;
}

export async function startControlPlane(dir: string): Promise<{ api: Api; servers: Server[] }> {
  const at = (name: string) => join(dir, name);
  const token = writeCredentials(at);
  const servers: Server[] = [];
  const start = (program: string, values: Parameters<typeof flags>[0]) =>
    servers.push(startServer(program, flags(values), at(`${program}.log`)));
  start("etcd", { "data-dir": at("etcd"), "listen-client-urls": etcdUrl, "advertise-client-urls": etcdUrl });
  start("kube-apiserver", {
    "etcd-servers": etcdUrl,
    "bind-address": "127.0.0.1",
    "advertise-address": bridgeAddress,
    "endpoint-reconciler-type": "none",
    "cert-dir": at("certs"),
    "token-auth-file": at("tokens.csv"),
    "feature-gates": "PodTopologyLabelsAdmission=true",
    "authorization-mode": "RBAC",
    "service-cluster-ip-range": "10.78.0.0/24",
    "service-account-issuer": "https://kubernetes.default.svc",
    "service-account-key-file": at("accounts.key"),
    "service-account-signing-key-file": at("accounts.key"),
  });
  await eventually(() => run("kubectl", ["get", "--raw", "/readyz"]));
  const client = { kubeconfig: at("kubeconfig"), "secure-port": 0, "leader-elect": false };
  start("kube-controller-manager", {
    ...client,
    "service-account-private-key-file": at("accounts.key"),
    "root-ca-file": at("certs/apiserver.crt"),
    "flex-volume-plugin-dir": at("flex"),
    // No kubelet reports that its machine is alive.
    controllers: "*,-node-lifecycle-controller",
  });
  start("kube-scheduler", client);
  return { api: new Api(apiUrl, readFileSync(at("certs/apiserver.crt")), token), servers };
}
