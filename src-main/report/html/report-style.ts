/** The style sheet of a report, for screen and print. */
import type { DesignTokens } from '../../explain/drawing/tokens.ts';

/** Returns the report's CSS, using the given colours (those of the light theme). */
export function buildReportCss({ colour, term }: DesignTokens): string {
  const colours = Object.entries(colour).map(([name, value]) => `--${name}:${value}`);
  const terms = [1, 2, 3, 4, 5, 6].map((number) => `--term-${number}:${term(number)}`);
  return `:root{color-scheme:light;${[...colours, ...terms].join(';')}}${RULES}`;
}

const RULES = `
*{box-sizing:border-box}
body{margin:0;background:var(--s1);color:var(--t1);font:14px/1.5 Inter,'Inter Variable',system-ui,'Segoe UI',sans-serif}
main{max-width:60rem;margin:0 auto;padding:1.25rem 2rem 4rem}
h1{margin:0 0 .25rem;font-size:1.75rem;line-height:1.2;overflow-wrap:anywhere}
h2{margin:2.5rem 0 .75rem;padding-bottom:.3rem;border-bottom:1px solid var(--line);font-size:1.15rem}
h3{margin:0;font-size:1rem;overflow-wrap:anywhere}
p{margin:.4rem 0;overflow-wrap:anywhere}
a{color:var(--accent)}
.lead{margin:.5rem 0 1rem;color:var(--t2);font-size:1.1em}
.alert{margin:1rem 0;padding:.6rem .9rem;border-left:3px solid var(--violation);background:var(--s2);color:var(--violation);font-weight:600}
.alert a{font-weight:400}
b{font-weight:600}
li{overflow-wrap:anywhere}
summary{cursor:pointer}
.lanes{display:block;width:100%;margin:.5rem 0}
.for-phone{display:none;max-width:30rem}
.incidents{margin:.75rem 0 1.25rem;font-size:.93em;overflow-wrap:anywhere}
.effect,.headings{border-bottom:1px solid var(--line)}
.row{display:grid;grid-template-columns:var(--columns);gap:.4rem 1rem;align-items:baseline;padding:.5rem 0}
summary.row:hover{background:var(--s2)}
.row h2{margin:0;padding:0;border:0;font:inherit}
.incidents .mono{font-size:.92em}
.logged{--columns:3.75rem 1fr 7rem 4rem 10.5rem 2rem}
.logged>h2{margin:1rem 0 0;border:0}
.logged>.fold{border:0}
.logged svg{display:block;width:10rem;border-bottom:1px solid var(--line);fill:var(--t2)}
.headings{color:var(--t2)}
.place::before{content:'▸'/'';color:var(--fault)}
[open]>summary>.place::before{content:'▾'/''}
.opened{margin:0 0 .6rem 1.75rem;padding-left:.9rem;border-left:2px solid var(--line)}
.opened summary:not(.observed){padding:.15rem 0;color:var(--t2)}
.observed{display:flex;gap:1rem;align-items:baseline;padding:.15rem 0}
.observed>.mono,.more{flex:none}
.observed>.mono{min-width:var(--time)}
.who{flex:0 0 7.5rem}
.said{flex:1}
.more{color:var(--accent)}
.fold>summary{padding:.2rem 0;color:var(--t2)}
.fold>summary h2{display:inline;margin:0;padding:0;border:0;font:inherit}
.fold[open]{margin-bottom:1.5rem}
.fold[open]>summary{color:var(--t1);font-weight:600}
.source{margin:.15rem 0 .15rem 1rem;padding-left:.6rem;border-left:2px solid var(--line);color:var(--t2);white-space:pre-wrap;overflow-wrap:anywhere}
.source b{color:var(--t3);font-weight:400}
.warning{margin:1rem 0;padding:.6rem .9rem;border-left:3px solid var(--fault);background:var(--s2)}
.mono,td.number,th.number,pre{font-family:'JetBrains Mono','JetBrains Mono Variable',ui-monospace,Menlo,Consolas,monospace;font-variant-numeric:tabular-nums;font-size:.86em}
dl{display:grid;grid-template-columns:max-content 1fr max-content 1fr;gap:.2rem 1.25rem;margin:1.25rem 0 0}
dt{color:var(--t3)}
dt:has(+.wide){grid-column:1}
dd{margin:0;overflow-wrap:anywhere}
.wide{grid-column:2/-1}
.scroll{overflow-x:auto}
table{width:100%;border-collapse:collapse;font-size:.92em}
caption{padding:.5rem 0;color:var(--t2);text-align:left}
th,td{padding:.3rem .55rem;border-bottom:1px solid var(--line);text-align:left;vertical-align:top}
th{color:var(--t2);font-weight:500}
tbody th{color:var(--t1);font-weight:600}
td.number,th.number{text-align:right}
td.number{white-space:nowrap}
.down{color:var(--fault)}
.leader{color:var(--leader);font-weight:600}
.candidate{color:var(--candidate)}
.learner{color:var(--learner)}
.violated{color:var(--violation);font-weight:600}
.holds{color:var(--ok)}
.finding{margin:1.25rem 0 1.75rem}
.finding header{display:flex;gap:.9rem;align-items:baseline;flex-wrap:wrap}
.finding .when{color:var(--t2)}
.evidence{margin:.4rem 0;padding:0;list-style:none}
.evidence li{margin:.3rem 0}
.evidence li>span.mono{margin-right:.75rem;color:var(--t3)}
.moment{margin:0 0 2.25rem}
.moment header{display:flex;gap:.9rem;align-items:baseline;flex-wrap:wrap}
.moment .when{color:var(--t2)}
.note{display:block;grid-column:2/-1;flex-basis:100%;padding:.1rem 0 .1rem .9rem;border-left:3px solid var(--accent)}
.effect>.note{margin:.5rem 0 .5rem 1.5rem}
.note span{display:block;white-space:pre-wrap}
figure{margin:.75rem 0}
figure img,figure svg{display:block;max-width:100%;height:auto;border:1px solid var(--line);border-radius:4px}
.chart svg{width:100%}
figcaption{margin-top:.3rem;color:var(--t3);font-size:.86em}
pre{margin:.5rem 0;padding:.75rem .9rem;background:var(--s2);border-radius:4px;white-space:pre-wrap;overflow-wrap:anywhere}
.muted{color:var(--t3)}
footer{margin-top:3rem;padding-top:.75rem;border-top:1px solid var(--line);color:var(--t3);font-size:.86em}
.font-mono{font-family:'JetBrains Mono',ui-monospace,Menlo,Consolas,monospace}
@media screen and (max-width:40rem){main{padding:1.5rem 1rem}.for-page{display:none}.for-phone{display:block}dl{grid-template-columns:max-content 1fr}.wide{grid-column:2}.row,.observed{display:flex;flex-wrap:wrap;gap:.1rem .75rem}.said{flex-basis:100%}.headings{display:none}caption{max-width:calc(100vw - 2rem)}}
@media print{
body{font-size:10.5pt}
main{max-width:none;padding:0}
.scroll{overflow:visible}
details::details-content{content-visibility:visible}
.more{display:none}
.fold>summary{margin-top:1.5rem;color:var(--t1);font-size:1.15em;font-weight:600;list-style:none}
h2,h3,summary,.moment header,.finding header{break-after:avoid}
figure,.lanes,tr,.warning,.states{break-inside:avoid}
thead{display:table-header-group}
a{color:inherit;text-decoration:none}
a.link{color:var(--t2);font-size:.86em}
}
`.replaceAll('\n', '');
