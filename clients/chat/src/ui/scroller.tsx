/**
 * Keeps the reader's place. At the end, new messages stay in view. Elsewhere, the first visible message stays where it
 * is, whatever is added above or below it or changes its height.
 *
 * Browsers have scroll anchoring too, but Safari lacks it, and others turn it off at the top, where old messages load.
 */

import { Component, createRef, type ComponentChildren, type RefObject } from "preact";

/** Closer to the end than this, in pixels, counts as being there. */
const END = 40;
/** Closer to the top than this, more is needed. */
const NEAR_TOP = 1_200;

export interface ScrollerProps {
  readonly handle: RefObject<Scroller | null>;
  readonly children: ComponentChildren;
  readonly onEnd: (isAtEnd: boolean) => void;
  readonly onTop: () => void;
  /** Another part of the messages is visible. */
  readonly onScroll: () => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

interface Anchor {
  readonly element: Element;
  /** Distance from the top of the box, in pixels. */
  readonly top: number;
}

export class Scroller extends Component<ScrollerProps> {
  readonly #box = createRef<HTMLDivElement>();
  readonly #log = createRef<HTMLOListElement>();
  readonly #observer = new ResizeObserver(() => this.#restore());
  #isAtEnd = true;
  #anchor: Anchor | undefined;
  /** Tells scrolling by the reader from our own. */
  #lastTop = -1;

  override componentDidMount(): void {
    this.props.handle.current = this;
    for (const { current } of [this.#box, this.#log]) if (current) this.#observer.observe(current);
    this.#restore();
  }

  override componentWillUnmount(): void {
    this.#observer.disconnect();
    this.props.handle.current = null;
  }

  /** Runs before the page changes: the reader may have scrolled without an event yet. */
  override getSnapshotBeforeUpdate(): null {
    this.#notice();
    return null;
  }

  override componentDidUpdate(): void {
    this.#restore();
  }

  toEnd(): void {
    this.#isAtEnd = true;
    this.props.onEnd(true);
    this.#restore();
  }

  /** Puts the first element that matches the selector into the upper third, if there is one, and perhaps focuses it. */
  show(selector: string, isFocused = false): void {
    const box = this.#box.current;
    const element = box?.querySelector<HTMLElement>(selector);
    if (!box || !element) return;
    if (isFocused) element.focus({ preventScroll: true });
    box.scrollTop += topOf(element) - topOf(box) - box.clientHeight / 4;
    this.#notice();
  }

  /** The number of the newest event on the screen; 0 if there is none. */
  get lastSeen(): number {
    const box = this.#box.current;
    if (!box) return 0;
    const rows = rowsOf(box);
    // Unsent messages at the end have no number.
    for (let at = firstBelow(rows, topOf(box) + box.clientHeight); at >= 0; at -= 1) {
      const row = rows[at];
      if (row?.dataset.seq && topOf(row) < topOf(box) + box.clientHeight) return Number(row.dataset.seq);
    }
    return 0;
  }

  /** Remembers where the reader is, if that has changed. */
  readonly #notice = (): void => {
    const box = this.#box.current;
    if (!box || box.scrollTop === this.#lastTop) return;
    this.#lastTop = box.scrollTop;
    const isAtEnd = box.scrollHeight - box.scrollTop - box.clientHeight < END;
    this.#anchor = this.#firstVisible(box);
    if (isAtEnd !== this.#isAtEnd) {
      this.#isAtEnd = isAtEnd;
      this.props.onEnd(isAtEnd);
    }
    if (box.scrollTop < NEAR_TOP) this.props.onTop();
    this.props.onScroll();
  };

  #restore(): void {
    const box = this.#box.current;
    if (!box) return;
    if (this.#isAtEnd) {
      box.scrollTop = box.scrollHeight;
    } else if (this.#anchor?.element.isConnected) {
      box.scrollTop += topOf(this.#anchor.element) - topOf(box) - this.#anchor.top;
    }
    this.#lastTop = box.scrollTop;
    this.#anchor = this.#firstVisible(box);
    if (box.scrollTop < NEAR_TOP) this.props.onTop();
  }

  #firstVisible(box: HTMLElement): Anchor | undefined {
    const rows = rowsOf(box);
    const element = rows[firstBelow(rows, topOf(box))];
    return element && { element, top: topOf(element) - topOf(box) };
  }

  override render({ children, onKeyDown }: ScrollerProps) {
    return (
      <div
        class="scroll"
        role="log"
        aria-live="off"
        aria-label="Messages"
        tabIndex={0}
        data-area
        ref={this.#box}
        onScroll={this.#notice}
        onKeyDown={onKeyDown}
      >
        <ol class="log" ref={this.#log}>
          {children}
        </ol>
      </div>
    );
  }
}

function rowsOf(box: HTMLElement): NodeListOf<HTMLElement> {
  return box.querySelectorAll("[data-seq]");
}

/** Finds the first row that ends below a height on the screen, or the last row. */
function firstBelow(rows: NodeListOf<HTMLElement>, edge: number): number {
  let [low, high] = [0, rows.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    const row = rows[middle];
    if (row && row.getBoundingClientRect().bottom > edge) high = middle;
    else low = middle + 1;
  }
  return low;
}

function topOf(element: Element): number {
  return element.getBoundingClientRect().top;
}
