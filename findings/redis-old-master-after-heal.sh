#!/usr/bin/env bash
# A Redis master and its Sentinel are cut off, and the other two Sentinels promote the replica. Then the network heals,
# and the old master's own Sentinel learns about the new master. Only then does a client write to the old master. Is
# the write safe, or at least rejected?
#
# Expected: Rejected. The network has healed and every Sentinel knows the new master, so the old one is demoted right
#           away.
# Observed: Redis 7.0.15 keeps acknowledging writes for more than 5 s, and then discards all of them.
# Split brain doesn't end when the network heals. Clients should ask a Sentinel for the master again, or
# min-replicas-to-write should be set.
#
# Unpacks Debian 12's packages in a temporary folder; needs iproute2 and nftables.
# Exits with 0 if the finding still reproduces, or 1 if the behavior has changed.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
apt-get download -qq 'redis-tools=5:7.0.15-*' libjemalloc2 liblzf1 libatomic1 2>/dev/null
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
export LD_LIBRARY_PATH=$(echo "$PWD"/usr/lib/*-linux-gnu)
# Debian ships a single binary, which behaves according to the name that it's run under.
ln -s redis-check-rdb usr/bin/redis-server
old() { far redis-cli -h 10.0.0.2 "$@" 2>/dev/null; }
new() { redis-cli -h 10.0.0.1 "$@" 2>/dev/null; }
sentinel() { # side, address, port
  printf '%s\n' "bind $2" "port $3" "sentinel monitor main 10.0.0.2 6379 2" "sentinel down-after-milliseconds main 5000" >"$3.conf"
  $1 redis-server "$3.conf" --sentinel >/dev/null &
}

far redis-server --protected-mode no --dbfilename old.rdb >/dev/null &
redis-server --protected-mode no --dbfilename new.rdb --replicaof 10.0.0.2 6379 >/dev/null &
until new role | grep -qx connected; do sleep 0.2; done
sentinel "" 10.0.0.1 26379
sentinel "" 10.0.0.1 26380
sentinel far 10.0.0.2 26381
for ask in "new -p 26379" "new -p 26380" "old -p 26381"; do
  until $ask info sentinel | grep -q slaves=1,sentinels=3; do sleep 0.2; done
done

cut
until new role | grep -qx master; do sleep 0.2; done
sleep 8
heal
until old -p 26381 sentinel get-master-addr-by-name main | grep -qx 10.0.0.1; do sleep 0.1; done
echo "the network is whole, and the old master's Sentinel names the new master"

since=$SECONDS
count=0
while [ "$(old sadd written "$count")" = 1 ]; do count=$((count + 1)); sleep 0.2; done
echo "($count writes were acknowledged in $((SECONDS - since)) s)" >&2
[ $((SECONDS - since)) -gt 5 ] && echo "the old master acknowledges writes for more than 5 s"
until old role | grep -qx connected; do sleep 0.2; done
echo "of these the new master has $(new scard written), the old one $(old scard written)"
SH

cat >expected.txt <<'TEXT'
the network is whole, and the old master's Sentinel names the new master
the old master acknowledges writes for more than 5 s
of these the new master has 0, the old one 0
TEXT

# Run in new namespaces, which have no route to the outside. Every process in them ends with the experiment.
timeout -s KILL 150 unshare --map-root-user --net --mount --pid --mount-proc --kill-child bash -eu experiment.sh | tee seen.txt
diff expected.txt seen.txt && echo "The finding still reproduces."
