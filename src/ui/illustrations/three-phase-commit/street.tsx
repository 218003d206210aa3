/** The street from the two-phase commit lesson, with this protocol’s states and backups. */
export { streetDrawing as default } from "../two-phase-commit/parts/street-drawing.tsx";
