// Paints the notes of the nodes: states as text in the upper half of a lane, and remarks as marks below them.

const NOTE_STATE_HEIGHT = 14, REMARK_ROW = 17;  // These are pixels from the top of the lane.
const CHARACTER_WIDTH = 6;  // This estimate avoids measuring the text of every state in view.
const MERGED_WIDTH_MAX = 260;  // A merged span ends at this width, so that the next one can share more words.
const REMARK_LABELS_MAX = 80, REMARK_LABEL_HEIGHT = 13;

// Returns the states in view as spans {node, x0, x1, text, merged}. Adjacent states that are too short for their texts
// are merged into one span with the words that they share, so that "leader, term 3," can be read at any zoom.
function stateSpans(scene) {
  const {run, scale, view} = scene, {notes} = run;
  const spans = [], open = new Map();
  const fits = ({x0, x1, text}) => (text.length + 3) * CHARACTER_WIDTH <= x1 - x0;
  scene.focus.focused[KIND.note].forEach(view.from, view.to, (i) => {
    if (!notes.isState[i] || notes.text[i] === 0) return;
    const span = {node: notes.node[i], x0: clipped(scale.x(notes.t[i]), scene), x1: clipped(scale.x(notes.until[i]), scene),
      text: run.texts[notes.text[i]], merged: false};
    if (Math.floor(span.x1) > Math.floor(span.x0)) {
      const y = scene.lanes.top(span.node);
      hitBox(scene, KIND.note, i, span.x0, y, span.x1, y + NOTE_STATE_HEIGHT);
    }
    const last = open.get(span.node);
    const shared = last?.x1 === span.x0 && !fits(span) ? commonWords(last.text, span.text) : "";
    if (shared !== "" && (!fits(last) || (shared === last.text && last.x1 - last.x0 < MERGED_WIDTH_MAX))) {
      Object.assign(last, {x1: span.x1, text: shared, merged: true});
    } else {
      spans.push(span);
      open.set(span.node, span);
    }
  });
  return spans;
}

// Returns the spans of the states, each with as many words as fit (`shown`, `width`), and keeps other texts off these words.
function placeNoteStates(scene) {
  const {ctx, palette, lanes} = scene;
  ctx.font = `11px ${palette.font}`;
  return stateSpans(scene).map((span) => {
    const {x0, x1, merged} = span, y0 = lanes.top(span.node), words = x1 - x0 < 16 ? [] : span.text.split(" ");
    for (let count = words.length; count > 0; --count) {
      const shown = words.slice(0, count).join(" ") + (merged || count < words.length ? " …" : "");
      const width = ctx.measureText(shown).width + 8;
      if (width > x1 - x0) continue;
      scene.taken.push({x0, x1: x0 + width, y0, y1: y0 + NOTE_STATE_HEIGHT});
      return {...span, shown, width};
    }
    return span;
  });
}

// Paints the result of placeNoteStates over the arrows that cross the lanes.
function paintNoteStates(scene, spans) {
  const {ctx, palette, lanes} = scene;
  for (const {node, x0, shown, width} of spans) {
    const y = lanes.top(node);
    if (shown) {
      ctx.fillStyle = palette.bar;
      ctx.fillRect(x0, y, width, NOTE_STATE_HEIGHT);
      textInBox(scene, shown, x0, Infinity, y + NOTE_STATE_HEIGHT / 2 + 1, palette.text);
    }
    ctx.fillStyle = palette.barEdge;
    if (x0 > LEFT) ctx.fillRect(x0, y, 1, NOTE_STATE_HEIGHT);
  }
}

// Paints a square for each remark, and its text below the lane if few remarks are in view.
function paintRemarks(scene, selected) {
  const {ctx, run, palette, lanes, scale, view} = scene, {notes} = run;
  const last = new Float64Array(lanes.nodes + 1).fill(-10), marks = [];
  // While one object is in focus, other remarks get a mark only if they are in the story.
  const inStory = new Set(run.story?.lines.filter(({kind}) => kind === "note").map(({i}) => i));
  ctx.fillStyle = palette.text;
  scene.focus.focused[KIND.note].forEach(view.from, view.to, (i) => {
    const node = notes.node[i], x = scale.x(notes.t[i]), y = lanes.top(node) + REMARK_ROW;
    if (notes.isState[i] || node === 0 || node > lanes.nodes) return;
    const isUnrelated = scene.filter.object >= 0 && notes.object[i] < 0 && !inStory.has(i);
    if ((isUnrelated || x < last[node] + 1) && !same(selected, {kind: KIND.note, i})) return;
    last[node] = x;
    ctx.fillRect(x - 2, y - 2, 4, 4);
    hitBox(scene, KIND.note, i, x - 3, y - 3, x + 3, y + 3);
    marks.push({i, node, x});
  });
  if (marks.length > REMARK_LABELS_MAX) return;
  for (const {i, node, x} of marks) {
    const foot = lanes.foot(node), end = node < lanes.nodes ? lanes.top(node + 1) : lanes.clientsTop;
    const text = run.texts[notes.text[i]];
    ctx.font = `10.5px ${palette.font}`;
    const width = ctx.measureText(text).width, left = x + width + 3 > lanes.right ? x - width - 5 : x + 3;
    for (let y = foot + 9; y + 6 < end; y += REMARK_LABEL_HEIGHT) {
      if (!label(scene, text, left, y, {colour: palette.muted, backed: true, size: 10.5})) continue;
      ctx.fillStyle = palette.line;
      ctx.fillRect(x - 0.5, foot, 1, y + 5 - foot);
      break;
    }
  }
}
