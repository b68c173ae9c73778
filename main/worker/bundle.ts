/** Entry of the build that has the whole node in one file (see ./main). */
import "./interpreted-schemas.ts";

export { nodeCommand, prepareProcess } from "./command.ts";
