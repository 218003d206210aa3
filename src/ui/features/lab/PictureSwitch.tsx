import { Image, Waypoints } from "lucide-react";
import { Button } from "../../components/Button.tsx";
import { useLab } from "../../components/lab-context.ts";
import styles from "./PictureSwitch.module.css";

/** Switches the lab's stage between the network and the lesson's illustration. */
export function PictureSwitch({ showsPicture }: { readonly showsPicture: boolean }) {
  const lab = useLab();
  return (
    <Button
      className={styles.switch}
      aria-label={showsPicture ? "Show network" : "Show picture"}
      onClick={() => lab.page.setState({ prefersPicture: !showsPicture, tool: "point" })}
    >
      {showsPicture ? <Waypoints aria-hidden="true" /> : <Image aria-hidden="true" />}
      <span>
        <span>Show </span>
        {showsPicture ? "network" : "picture"}
      </span>
    </Button>
  );
}
