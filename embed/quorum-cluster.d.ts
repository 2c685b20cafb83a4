/** What happens in a cluster, by the names of the events. */
export interface QuorumEvents {
  /** The program is there. */
  ready: Record<string, never>;
  /** Time passes, or stands still. */
  play: { playing: boolean };
  /** Another member leads, or none does. */
  leader: { member: string | null; term: number | null };
  /** Entries up to this index are committed. */
  commit: { index: number };
  /** A promise of Raft is broken: a rule was switched off. */
  violation: Record<string, never>;
  /** A step of a lesson is open. Steps count from 1. */
  step: QuorumStep;
  /** The learner has answered the question of a step. */
  answer: { right: boolean };
  /** The learner has done the task of a step. */
  goal: QuorumStep;
  /** The learner is at the end of the lesson. */
  end: QuorumStep;
  /** All that is in it is seen when it is so high, in pixels. */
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
  /** How many steps of the lesson have one. */
  asking: number;
}

/**
 * `<quorum-cluster>`: a cluster in a page. Each method rejects with an error that says what to change.
 *
 * `<quorum-cluster playground>` shows the playground, without its tour and top bar. The attributes `speed`, `play`, `at`,
 * `allow`, `theme` and `lang` apply to it. With `recording`, it starts at that moment if it can continue the run.
 * `lesson` and `show` take precedence over `playground`.
 */
export class QuorumCluster extends HTMLElement {
  play(): Promise<void>;
  pause(): Promise<void>;
  seek(seconds: number): Promise<void>;
  speed(times: string | number): Promise<void>;
  step(number: number): Promise<void>;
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

declare global {
  interface HTMLElementTagNameMap {
    'quorum-cluster': QuorumCluster;
  }
}
