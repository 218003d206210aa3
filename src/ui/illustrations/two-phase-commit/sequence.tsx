/** The sequence diagram of two-phase commit. */
export { sequenceDrawing as default } from "./parts/sequence-drawing.tsx";
