/** The `detail` of each event, by event name. */
export interface QuorumEvents {
  /** The app has loaded. */
  ready: Record<string, never>;
  /** Playback has started or paused. */
  play: { playing: boolean };
  /** The leader has changed. Both fields are `null` if there is none. */
  leader: { member: string | null; term: number | null };
  /** Entries up to this index are committed. */
  commit: { index: number };
  /** A safety property is violated, because a Raft rule was disabled. */
  violation: Record<string, never>;
  /** A step of a lesson is open. Steps count from 1. */
  step: QuorumStep;
  /** The student has answered a step's question. */
  answer: { right: boolean };
  /** The student has completed a step's task. */
  goal: QuorumStep;
  /** The student has reached the end of the lesson. */
  end: QuorumStep;
  /** The height that the content needs, in pixels. */
  height: { height: number };
  /** Something could not be opened. */
  error: { message: string };
}

export interface QuorumStep {
  lesson: string;
  step: number;
  steps: number;
  /** Whether there is a question or a task. */
  asks: boolean;
  /** The number of steps with a question or a task. */
  asking: number;
}

/**
 * `<quorum-cluster>`: a cluster in a page. Each method rejects with an error that says what to change.
 *
 * `<quorum-cluster playground>` shows the playground, without its tour and top bar. The attributes `speed`, `play`, `at`,
 * `allow`, `theme` and `lang` apply to it. With `recording`, it starts at that moment if it can continue the run.
 * `experiment` starts one of its experiments, and `paper` the preset *Basic Raft (Figure 2)*. `view` shows the `logs`, the `states`,
 * the `sequence` diagram or the `quorum` table instead of the ring. `lesson` and `show` take precedence over `playground`.
 *
 * `script` plays a script in the playground, and `scenario="figure-7"` a built-in scenario. With either, the element takes the
 * height of its content, unless your CSS sets one.
 *
 * `logs="1,2/1/1,3"` shows *Edit logs* with these logs, and `answers="hidden"` hides its answers until they are clicked.
 */
export class QuorumCluster extends HTMLElement {
  play(): Promise<void>;
  pause(): Promise<void>;
  seek(seconds: number): Promise<void>;
  speed(times: string | number): Promise<void>;
  step(number: number): Promise<void>;
  /** Runs one statement. A request needs `via`, as in `put age 10 via leader`. */
  act(statement: string): Promise<void>;
  load(what: string): Promise<void>;
  recording(): Promise<string>;
  addEventListener<Name extends keyof QuorumEvents>(
    name: Name,
    listener: (event: CustomEvent<QuorumEvents[Name]>) => void,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(name: string, listener: EventListenerOrEventListenerObject, options?: boolean | AddEventListenerOptions): void;
}

/** The default of the attribute `home`: the URL of the folder of `quorum-cluster.js`. It is empty with a bundler. */
export const defaultHome: string;

declare global {
  interface HTMLElementTagNameMap {
    'quorum-cluster': QuorumCluster;
  }
}
