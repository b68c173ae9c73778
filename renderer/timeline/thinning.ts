/**
 * Decides how much detail a moving picture leaves out, so that it thins out before it stutters. It judges by the time
 * between frames, because the browser does most of the painting after the page's own code has returned.
 */

/** A frame that takes longer has missed a refresh of a usual screen. */
const lateMs = 25;
const factorMax = 4;
/** Frames are judged in runs of this length. More than `lateMax` late ones in a run halve the detail. */
const runFrames = 30;
const lateMax = 2;
/** Detail comes back after this many runs without a late frame, so that the picture does not flicker. */
const calmRuns = 6;

export class Thinning {
  /** 1 for all detail. The limits for marks, arrows and texts are divided by it, and columns are wider by it. */
  factor = 1;
  #frames = 0;
  #late = 0;
  #calm = 0;

  /** Takes the time from a frame that was painted to the next frame. */
  take(ms: number): void {
    this.#frames += 1;
    if (ms > lateMs) this.#late += 1;
    if (this.#late > lateMax) this.factor = Math.min(factorMax, this.factor * 2);
    else if (this.#frames < runFrames) return;
    this.#calm = this.#late === 0 ? this.#calm + 1 : 0;
    if (this.#calm === calmRuns) [this.factor, this.#calm] = [Math.max(1, this.factor / 2), 0];
    this.#frames = this.#late = 0;
  }
}
