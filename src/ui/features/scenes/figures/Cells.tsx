import type { Table } from "../../../../worker/messages/frame.ts";
import styles from "./Cells.module.css";
import { colors, isPlain } from "./colors.ts";
import { usePaneGrowth } from "./use-pane-growth.ts";

/** Draws a table figure, in which each row has a label (such as a node's name) followed by its cells. */
export function Cells({ figure }: { readonly figure: Table }) {
  const { columns, rows } = figure;
  const width = Math.max(...rows.map(({ cells }) => cells.length));
  const table = usePaneGrowth<HTMLTableElement>(1.3);
  return (
    <table ref={table} className={styles.table}>
      {columns && (
        <thead>
          <tr>
            <th scope="col">
              <span className="hidden">Node</span>
            </th>
            {columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
      )}
      <tbody>
        {rows.map(({ label, cells, note }, at) => (
          <tr key={`${at} ${label}`}>
            <th scope="row">{label}</th>
            {Array.from({ length: width }, (_, i) => {
              const cell = cells[i];
              return (
                <td key={i}>
                  {cell && (
                    <span data-state={cell.state} data-plain={isPlain(cell)} style={colors(cell)}>
                      {cell.text}
                    </span>
                  )}
                </td>
              );
            })}
            {note !== undefined && <td className={styles.note}>{note}</td>}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
