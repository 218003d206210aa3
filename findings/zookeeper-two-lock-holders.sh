#!/usr/bin/env bash
# Alice holds a ZooKeeper lock (an ephemeral node) with a 4 s session. She and the follower that she's connected to are
# cut off from the rest of the cluster. Her session expires, and Bob takes the lock. No process is paused, and no clock
# is wrong. What does Alice know at that point?
#
# Expected: She has received "Disconnected". A client gives up after two thirds of its session timeout, so it's warned
#           in time.
# Observed: With ZooKeeper 3.8.0, its own Java client, and the timing from its sample configuration, she's still
#           connected and reads that the lock is hers. The follower keeps serving her until it gives up on the leader,
#           after syncLimit x tickTime = 10 s.
# The warning arrives in time only if sessions are longer than that. A fencing token is safe either way.
#
# Unpacks Debian 12's packages in a temporary folder; needs iproute2, nftables and a JDK.
# Exits with 0 if the finding still reproduces, or 1 if the behavior has changed.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
apt-get download -qq 'libzookeeper-java=3.8.0-*' libslf4j-java libdropwizard-metrics-java libsnappy-java libnetty-java libcommons-io-java 2>/dev/null
for package in *.deb; do dpkg-deb --extract "$package" .; done

cat >Contender.java <<'JAVA'
import java.nio.file.*;
import org.apache.zookeeper.*;

public class Contender {
  static volatile Watcher.Event.KeeperState state;

  public static void main(String[] args) throws Exception {
    String name = args[0];
    ZooKeeper session = new ZooKeeper(args[1], 4000, event -> state = event.getState());
    while (true) {
      try {
        session.create("/lock", name.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        break;
      } catch (KeeperException.NodeExistsException taken) {
        Files.writeString(Path.of(name + ".waits"), "");
        Thread.sleep(100);
      }
    }
    System.out.println(name + " takes the lock");
    Files.writeString(Path.of(name + ".holds"), "");
    while (!Files.exists(Path.of("bob.holds"))) Thread.sleep(100);
    Thread.sleep(name.equals("bob") ? 500 : 1500);
    String holder = new String(session.getData("/lock", false, null));
    System.out.println(name + " is " + state + " and reads that the holder is " + holder);
    Thread.sleep(name.equals("bob") ? 2000 : 0);
  }
}
JAVA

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

export CLASSPATH=$(printf '%s:' "$PWD"/usr/share/java/{zookeeper,zookeeper-jute,slf4j-api,slf4j-nop,metrics-core,snappy-java,commons-io,netty-{buffer,common,handler,transport}}.jar).
javac -nowarn Contender.java &>/dev/null
server() { # side, id
  mkdir "$2"
  echo "$2" >"$2/myid"
  printf '%s\n' tickTime=2000 initLimit=10 syncLimit=5 "dataDir=$PWD/$2" "clientPort=218$2" admin.enableServer=false \
    server.1=10.0.0.1:2881:3881 server.2=10.0.0.1:2882:3882 server.3=10.0.0.2:2883:3883 >"$2/zoo.cfg"
  $1 java -XX:-UsePerfData org.apache.zookeeper.server.quorum.QuorumPeerMain "$PWD/$2/zoo.cfg" &>"$2/log" &
}
serves() { (exec 3<>"/dev/tcp/$1/$2" && printf srvr >&3 && grep -q Mode: <&3) 2>/dev/null; }

# 1 and 2 elect a leader before 3 starts.
server "" 1
server "" 2
until serves 10.0.0.1 2181; do sleep 0.5; done
server far 3
until serves 10.0.0.2 2183; do sleep 0.5; done

far java -XX:-UsePerfData Contender alice 10.0.0.2:2183 &
alice=$!
until [ -e alice.holds ]; do sleep 0.1; done
java -XX:-UsePerfData Contender bob 10.0.0.1:2181 &
until [ -e bob.waits ]; do sleep 0.1; done
cut
echo "alice and her server are cut off"
wait $alice
SH

cat >expected.txt <<'TEXT'
alice takes the lock
alice and her server are cut off
bob takes the lock
bob is SyncConnected and reads that the holder is bob
alice is SyncConnected and reads that the holder is alice
TEXT

# Run in new namespaces, which have no route to the outside. Every process in them ends with the experiment.
timeout -s KILL 150 unshare --map-root-user --net --mount --pid --mount-proc --kill-child bash -eu experiment.sh | tee seen.txt
diff expected.txt seen.txt && echo "The finding still reproduces."
