import { useEffect, useState } from "react";
import { useInPhase, useLab, usePage } from "../../components/lab-context.ts";
import styles from "./Sandbox.module.css";

/** How long each measurement of the clock lasts, in wall ms. */
const INTERVAL = 2_000;
/** The clock counts as slowed below this fraction of the chosen speed. */
const SLOWED = 0.75;

/** Says so when the device can't simulate the design at the chosen speed. */
export function SlowClock() {
  const playing = useInPhase("playing");
  const speed = usePage((page) => page.speed);
  const opened = usePage((page) => page.opened);
  return playing && <Measured key={`${speed} ${opened}`} speed={speed} />;
}

function Measured({ speed }: { readonly speed: number }) {
  const lab = useLab();
  const [actual, setActual] = useState(speed);
  useEffect(() => {
    const sample = () => ({ wall: performance.now(), time: lab.live.getState().time });
    let before = sample();
    const restart = (): void => void (before = sample());
    const timer = setInterval(() => {
      const now = sample();
      if (!document.hidden && now.wall - before.wall > INTERVAL / 2)
        setActual((now.time - before.time) / 1_000 / (now.wall - before.wall));
      before = now;
    }, INTERVAL);
    // Time also stops in a hidden tab and goes back in a rewind, and neither means that the device is slow.
    document.addEventListener("visibilitychange", restart);
    const unsubscribe = lab.live.subscribe((run, last) => run.time < last.time && restart());
    return () => {
      clearInterval(timer);
      document.removeEventListener("visibilitychange", restart);
      unsubscribe();
    };
  }, [lab]);
  if (actual >= SLOWED * speed) return null;
  return (
    <p className={styles.slowed}>
      {`The clock slowed to ${Number(actual.toPrecision(1))}× so that this device can keep up. The results don’t change.`}
    </p>
  );
}
