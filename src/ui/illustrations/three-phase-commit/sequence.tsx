/** The sequence diagram of two or three phases. */
export { sequenceDrawing as default } from "../two-phase-commit/parts/sequence-drawing.tsx";
