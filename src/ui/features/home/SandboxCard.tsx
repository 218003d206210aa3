import { linkToSandbox } from "../../store/routes.ts";
import { KindPicture } from "../sandbox/KindPicture.tsx";
import styles from "./Home.module.css";

const PICTURED = ["users", "balancer", "service", "cache", "sql"] as const;

/** Invites the visitor to the Sandbox. */
export function SandboxCard() {
  return (
    <a className={styles.sandbox} href={linkToSandbox()}>
      <div>
        <h2>Design your own system in the Sandbox</h2>
        <p>
          Wire up services, caches, queues, and replicated databases. Turn up the traffic, crash a
          machine, and find out what your design loses. Then try eight interview-style challenges.
        </p>
      </div>
      <div className={styles.parts}>
        {PICTURED.map((kind) => (
          <KindPicture key={kind} kind={kind} />
        ))}
      </div>
    </a>
  );
}
