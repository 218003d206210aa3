import { Copy, Download } from "lucide-react";
import { useId, useState } from "react";
import { flowchartOf } from "../../../../sandbox/mermaid/flowchart.ts";
import { Button } from "../../../components/Button.tsx";
import { useLab } from "../../../components/lab-context.ts";
import { getDesigns } from "../../../store/designs.ts";
import { copyText } from "../../files/copy.ts";
import { save } from "../../files/save.ts";
import styles from "./Mermaid.module.css";
import { Preview } from "./Preview.tsx";

const FILE_NAME = "design.mmd";

/** Shows the open design as a flowchart to copy or download. */
export function ExportStep() {
  const lab = useLab();
  const text = flowchartOf(getDesigns(lab).current());
  const [status, setStatus] = useState("");
  const id = useId();
  return (
    <>
      <div className={styles.text}>
        <label htmlFor={id}>
          This flowchart imports back as the same design. Its settings are in the labels, where you
          can edit them.
        </label>
        <textarea id={id} readOnly wrap="off" value={text} />
        <Preview text={text} name="The exported flowchart" />
      </div>
      <footer className={styles.footer}>
        <Button
          onClick={() => {
            save(FILE_NAME, text);
            setStatus(`Saved as ${FILE_NAME}.`);
          }}
        >
          <Download aria-hidden="true" />
          Download
        </Button>
        <span role="status">{status}</span>
        <Button
          variant="act"
          className={styles.next}
          onClick={() => void copyText(text, "Copied.").then(setStatus)}
        >
          <Copy aria-hidden="true" />
          Copy
        </Button>
      </footer>
    </>
  );
}
