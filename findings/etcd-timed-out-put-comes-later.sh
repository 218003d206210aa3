#!/usr/bin/env bash
# A client writes "first" through an etcd follower that was just cut off, and times out after a second. It switches to
# the leader, sees that its write isn't there, and writes "second", which is acknowledged. Then the network heals.
# What's the key's value?
#
# Expected: "second". The first request was canceled, a linearizable read didn't see it, and a later write was
#           acknowledged.
# Observed: With etcd 3.4.23, it's "first". The follower had passed the proposal to TCP, which delivered it after the
#           heal.
# This is linearizable, because an unacknowledged write can take effect at any later time. A read can't resolve a
# timeout. Only a write that's conditional on the key's revision can.
#
# Unpacks Debian 12's packages in a temporary folder; needs iproute2 and nftables.
# Exits with 0 if the finding still reproduces, or 1 if the behavior has changed.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
apt-get download -qq 'etcd-server=3.4.23-*' 'etcd-client=3.4.23-*' 2>/dev/null
for package in *.deb; do dpkg-deb --extract "$package" .; done

cat >experiment.sh <<'SH'
# One link joins this namespace to "far". A cut drops incoming packets, so the sender gets no error.
mount -t tmpfs none /run
ip netns add far
ip link add cable type veth peer name cable netns far
far() { ip netns exec far "$@"; }
ip address add 10.0.0.1/24 dev cable
far ip address add 10.0.0.2/24 dev cable
for side in "" far; do $side ip link set lo up; $side ip link set cable up; done
cut() { for side in "" far; do $side nft 'table ip cut { chain in { type filter hook input priority 0; iifname cable drop; }; }'; done; }
heal() { for side in "" far; do $side nft delete table ip cut; done; }

PATH=$PWD/usr/bin:$PATH
member() { # side, name, address, client port, peer port
  $1 etcd --name "$2" --pre-vote --listen-client-urls "http://$3:$4" --advertise-client-urls "http://$3:$4" \
    --listen-peer-urls "http://$3:$5" --initial-advertise-peer-urls "http://$3:$5" \
    --initial-cluster a=http://10.0.0.1:2380,b=http://10.0.0.1:2382,c=http://10.0.0.2:2380 &>"$2.log" &
}
near() { etcdctl --endpoints 10.0.0.1:2379 "$@"; }
follower() { far etcdctl --endpoints 10.0.0.2:2379 "$@"; }

# a and b elect a leader before c starts.
member "" a 10.0.0.1 2379 2380
member "" b 10.0.0.1 2381 2382
until near put x old &>/dev/null; do sleep 0.2; done
member far c 10.0.0.2 2379 2380
until follower put x old &>/dev/null; do sleep 0.2; done
sleep 2

cut
follower --command-timeout 1s put x first &>/dev/null || echo "put first: timed out"
echo "get: $(near get x --print-value-only)"
echo "put second: $(near put x second)"
echo "get: $(near get x --print-value-only)"
heal
sleep 5
echo "get after the heal: $(near get x --print-value-only)"
SH

cat >expected.txt <<'TEXT'
put first: timed out
get: old
put second: OK
get: second
get after the heal: first
TEXT

# Run in new namespaces, which have no route to the outside. Every process in them ends with the experiment.
timeout -s KILL 90 unshare --map-root-user --net --mount --pid --mount-proc --kill-child bash -eu experiment.sh | tee seen.txt
diff expected.txt seen.txt && echo "The finding still reproduces."
