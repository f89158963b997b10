import uPlot from "uplot";
import { type Dot, LAG_OPACITY, type Plot, withTags } from "../../../../../src/troubleshoot/diagnosis/index.ts";
import { button, make } from "../../dom.ts";

type Line = Plot["lines"][number];

const HEIGHT = 210;
/** A finger is less exact than a mouse. In pixels. */
const REACH = 24;
const TAG_WIDTH = 16;
const MAX_TICK_TEXT = 16;
const FONT = '"Kwire Sans", system-ui, sans-serif';
const HINT = "Click a point to see its exchange. Drag to zoom.";

/** The picture of a finding. Its points lead to their exchanges, by mouse or with the arrow keys and Enter. */
export class Chart {
  readonly element: HTMLElement;
  readonly #plot: Plot;
  readonly #chart: uPlot;
  readonly #said = make("output", {}, HINT);
  readonly #ring = make("i", { className: "ring", hidden: true });
  readonly #reset = button("Show all", () => this.#showAll(), { className: "link", hidden: true });
  /** All points, in the order of time. */
  readonly #dots: { line: Line; dot: Dot }[];
  readonly #observers: { disconnect(): void }[];
  #pointed: { line: Line; dot: Dot } | undefined;

  constructor(plot: Plot, choose: (line: Line, dot: Dot) => void) {
    this.#plot = plot;
    this.#dots = plot.lines
      .flatMap((line) => line.dots.map((dot) => ({ line, dot })))
      .sort((a, b) => a.dot.x - b.dot.x);
    const box = make("div", {
      tabIndex: 0,
      role: "application",
      ariaLabel: "Picture. Arrow keys choose a point, Enter opens it.",
    });
    const legend = make("ul", {}, ...(plot.hasLanes ? [] : plot.lines.map(legendItem)));
    if (plot.lag) legend.append(lagItem(plot.lag.colour));
    const foot = make("p", {}, this.#said, " ", this.#reset);
    this.element = make("figure", { className: "plot" }, make("figcaption", {}, plot.title), box, legend, foot);
    this.#chart = new uPlot(this.#options(), dataOf(plot), box);
    const { over } = this.#chart;
    over.append(this.#ring);
    const open = (): void => void (this.#pointed?.dot.exchange && choose(this.#pointed.line, this.#pointed.dot));
    over.addEventListener("pointermove", (event) => this.#point(this.#nearest(event)));
    over.addEventListener("click", (event) => {
      this.#point(this.#nearest(event));
      open();
    });
    box.addEventListener("keydown", (event) => {
      const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
      if (event.key === "Enter") open();
      if (step === undefined) return;
      event.preventDefault();
      this.#showAll();
      this.#point(this.#dots[this.#dots.indexOf(this.#pointed!) + step] ?? this.#dots.at(step > 0 ? 0 : -1));
    });
    const resizing = new ResizeObserver(
      () => box.clientWidth > 0 && this.#chart.setSize({ width: box.clientWidth, height: HEIGHT }),
    );
    resizing.observe(box);
    // A canvas doesn't follow the theme by itself.
    const redraw = (): void => this.#chart.redraw(false, true);
    const [theme, system] = [new MutationObserver(redraw), matchMedia("(prefers-color-scheme: dark)")];
    theme.observe(document.documentElement, { attributeFilter: ["data-theme"] });
    system.onchange = redraw;
    this.#observers = [resizing, theme, { disconnect: () => (system.onchange = null) }];
  }

  destroy(): void {
    for (const observer of this.#observers) observer.disconnect();
    this.#chart.destroy();
  }

  #options(): uPlot.Options {
    const { seconds, range, ticks, isJoined, hasLanes, lines } = this.#plot;
    const stroke = (): string => getComputedStyle(this.element).color || "gray";
    const axis = { stroke, font: `12px ${FONT}`, grid: { stroke: "#8883", width: 1 }, ticks: { show: false } };
    const texts = ticks.map(({ text }) => (text.length > MAX_TICK_TEXT ? `…${text.slice(1 - MAX_TICK_TEXT)}` : text));
    return {
      width: 300,
      height: HEIGHT,
      padding: [10, 16, 0, 0],
      legend: { show: false },
      cursor: { x: false, y: false, points: { show: false }, drag: { x: true, y: false, dist: 8 } },
      scales: { x: { time: false, range: (_, min, max) => [min ?? 0, max ?? seconds] }, y: { range } },
      axes: [
        { ...axis, size: 24, values: (_, splits) => splits.map((x) => `${x} s`) },
        {
          ...axis,
          grid: { ...axis.grid, show: !hasLanes },
          size: 14 + 7 * texts.reduce((most, { length }) => Math.max(most, length), 0),
          splits: () => ticks.map(({ y }) => y),
          values: () => texts,
        },
      ],
      series: [
        {},
        ...lines.map(({ colour, dash, dots, hasSteps }) => ({
          stroke: colour,
          width: 2,
          dash: dash.map((length) => length * devicePixelRatio),
          spanGaps: true,
          points: {
            show: false,
            size: 5,
            fill: colour,
            filter: ({ data }: uPlot) => dots.map(({ x }) => data[0].indexOf(x)),
          },
          ...(hasSteps ? { paths: uPlot.paths.stepped!({ align: 1 }) } : {}),
          ...(isJoined ? {} : { paths: () => null }),
        })),
      ],
      hooks: { drawAxes: [(chart) => this.#shadeLag(chart)], draw: [(chart) => this.#decorate(chart, stroke())] },
    };
  }

  #shadeLag(chart: uPlot): void {
    const { lag } = this.#plot;
    if (!lag) return;
    const { ctx, bbox } = chart;
    const [frame, area] = [new Path2D(), new Path2D()];
    frame.rect(bbox.left, bbox.top, bbox.width, bbox.height);
    for (const { x, y } of lag.corners) area.lineTo(chart.valToPos(x, "x", true), chart.valToPos(y, "y", true));
    ctx.save();
    Object.assign(ctx, { fillStyle: lag.colour, globalAlpha: LAG_OPACITY });
    ctx.clip(frame);
    ctx.fill(area);
    ctx.restore();
  }

  /** Writes the tags, and puts what is above the canvas in its place. */
  #decorate(chart: uPlot, fillStyle: string): void {
    const { min = 0, max = 0 } = chart.scales.x!;
    const { ctx } = chart;
    ctx.save();
    Object.assign(ctx, {
      fillStyle,
      font: `${11 * devicePixelRatio}px ${FONT}`,
      textAlign: "center",
      textBaseline: "bottom",
    });
    const width = ((max - min) * TAG_WIDTH) / chart.over.clientWidth;
    for (const { x, y, tag } of this.#plot.lines.flatMap(({ dots }) => withTags(dots, width)))
      if (x >= min && x <= max)
        ctx.fillText(tag, chart.valToPos(x, "x", true), chart.valToPos(y, "y", true) - 3 * devicePixelRatio);
    ctx.restore();
    this.#reset.hidden = min <= 0 && max >= this.#plot.seconds;
    this.#point(this.#pointed);
  }

  #showAll(): void {
    this.#chart.setScale("x", { min: 0, max: this.#plot.seconds });
  }

  #nearest({ clientX, clientY }: MouseEvent): { line: Line; dot: Dot } | undefined {
    const chart = this.#chart;
    const { left, top } = chart.over.getBoundingClientRect();
    const distance = ({ x, y }: Dot): number =>
      Math.hypot(left + chart.valToPos(x, "x") - clientX, top + chart.valToPos(y, "y") - clientY);
    return this.#dots.filter(({ dot }) => distance(dot) <= REACH).sort((a, b) => distance(a.dot) - distance(b.dot))[0];
  }

  #point(pointed: { line: Line; dot: Dot } | undefined): void {
    const { over, scales } = this.#chart;
    this.#pointed = pointed;
    over.style.cursor = pointed?.dot.exchange ? "pointer" : "";
    this.#ring.hidden = !pointed || pointed.dot.x < scales.x!.min! || pointed.dot.x > scales.x!.max!;
    if (!pointed) {
      this.#said.textContent = this.#dots.some(({ dot }) => dot.exchange > 0) ? HINT : "Drag to zoom.";
      return;
    }
    const { x, y, text, exchange } = pointed.dot;
    this.#ring.style.translate = `${this.#chart.valToPos(x, "x")}px ${this.#chart.valToPos(y, "y")}px`;
    this.#said.textContent = `${pointed.line.label}: ${text} at ${x.toFixed(1)} s${exchange > 0 ? `, exchange ${exchange}` : ""}`;
  }
}

/** uPlot needs one list of rising times for all lines. */
function dataOf({ lines, seconds }: Plot): uPlot.AlignedData {
  const times = [...new Set([0, seconds, ...lines.flatMap(({ path }) => path.map(({ x }) => x))])].sort(
    (a, b) => a - b,
  );
  const values = lines.map(({ path }) => new Map(path.map(({ x, y }) => [x, y])));
  return [times, ...values.map((own) => times.map((x) => own.get(x)))];
}

function legendItem({ label, colour, dash }: Line): HTMLElement {
  return itemOf(
    label,
    `<path d="M0 5h24" stroke="${colour}" stroke-width="2" stroke-dasharray="${dash.join(" ") || "none"}"/>`,
  );
}

function lagItem(colour: string): HTMLElement {
  return itemOf("Lag", `<path d="M0 0h24v10H0Z" fill="${colour}" opacity="${LAG_OPACITY}"/>`);
}

function itemOf(label: string, sample: string): HTMLElement {
  const item = make("li");
  item.innerHTML = `<svg width="24" height="10" aria-hidden="true">${sample}</svg>`;
  item.append(label);
  return item;
}
