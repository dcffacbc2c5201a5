#!/usr/bin/env bash
# Lets a real API server validate the manifests, with Pod Security "restricted" enforced. No pod runs, and no cluster of yours is used.
# Takes the programs from the path, or else installs them from conda-forge. Listens on 127.0.0.1, on the three PORTS.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
read -r client_port peer_port api_port <<<"${PORTS:-21300 21301 21302}"

if ! type kube-apiserver kube-controller-manager kubectl etcd >/dev/null 2>&1; then
  tools=$here/../node_modules/.cache/kubernetes
  if [[ ! -x $tools/bin/kube-apiserver ]]; then
    conda=$(command -v micromamba || command -v conda) || { echo 'expected kube-apiserver, micromamba or conda on the path'; exit 1; }
    "$conda" create -q -y -p "$tools" --override-channels -c conda-forge kubernetes-server kubernetes-client etcd
  fi
  PATH=$tools/bin:$PATH
fi

dir=$(mktemp -d)
pids=()
trap 'kill -9 "${pids[@]}"; wait 2>/dev/null; rm -rf "$dir"' EXIT
cd "$dir"

openssl genrsa -out account.key 2048 2>/dev/null
token=$(openssl rand -hex 16)
echo "$token,admin,1,system:masters" >tokens.csv
host=127.0.0.1
client=http://$host:$client_port peer=http://$host:$peer_port
etcd --data-dir etcd --listen-client-urls "$client" --advertise-client-urls "$client" \
  --listen-peer-urls "$peer" --initial-advertise-peer-urls "$peer" --initial-cluster "default=$peer" >etcd.log 2>&1 &
pids+=($!)
kube-apiserver --etcd-servers "$client" --bind-address $host --secure-port $api_port --cert-dir certs \
  --advertise-address $host --endpoint-reconciler-type none --service-cluster-ip-range 10.96.0.0/24 \
  --token-auth-file tokens.csv --authorization-mode RBAC --service-account-issuer htkv \
  --service-account-key-file account.key --service-account-signing-key-file account.key >api.log 2>&1 &
api=$!
pids+=($api)

export KUBECONFIG=$dir/config
kubectl() { command kubectl --cache-dir "$dir/cache" "$@"; }
{
  kubectl config set-cluster here --server "https://$host:$api_port" --certificate-authority "$dir/certs/apiserver.crt"
  kubectl config set-credentials admin --token "$token"
  kubectl config set-context here --cluster here --user admin --namespace htkv
  kubectl config use-context here
} >/dev/null
until kubectl get --raw /readyz >/dev/null 2>&1; do
  kill -0 $api || { tail api.log; exit 1; }
  sleep 1
done

kubectl create namespace htkv
# `enforce` applies only to pods. For a StatefulSet it takes `warn`, and --warnings-as-errors.
kubectl label namespace htkv pod-security.kubernetes.io/{enforce,warn}=restricted
validate() { kubectl apply --dry-run=server --validate=strict --warnings-as-errors "$@"; }
validate -k "$here"

# The validation has to notice a pod that is not restricted, and a field that does not exist.
kubectl kustomize "$here" >all.yaml
for fault in 's/allowPrivilegeEscalation: false/allowPrivilegeEscalation: true/' 's/periodSeconds/periodSecond/'; do
  if sed "$fault" all.yaml | validate -f - >/dev/null 2>&1; then echo "not refused: $fault"; exit 1; fi
done

# The controller creates the pods, to which `enforce` applies. They stay pending.
kube-controller-manager --kubeconfig "$KUBECONFIG" --secure-port 0 --leader-elect=false \
  --controllers statefulset-controller,serviceaccount-controller >controller.log 2>&1 &
pids+=($!)
kubectl apply -k "$here" >/dev/null
kubectl scale statefulset htkv --replicas=5
for pod in htkv-4 htkv-log-2; do kubectl wait --for=create "pod/$pod" --timeout=300s; done
kubectl get pods
echo 'the manifests are accepted'
