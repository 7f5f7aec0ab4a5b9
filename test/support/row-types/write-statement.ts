import * as ast from 'typescript/ast'
import type { Checker } from 'typescript/sync'
import { findReturned, followValue, type Value } from './follow-value.ts'

/** Stands for SQL that is only known at run time. It is valid wherever a value or a condition is. */
export const UNKNOWN = '(null /* unknown */)'
const PARAMETER = '$?'

/** The statement of a `sql` template or a string, with its fragments inlined and its values as parameters. */
export function writeStatement(checker: Checker, node: ast.Node): string {
  const write = ast.isTaggedTemplateExpression(node) ? writeSql : writeText
  let count = 0
  return write(checker, { node, args: new Map() }).replaceAll(PARAMETER, () => `$${++count}`)
}

function writeSql(checker: Checker, value: Value): string {
  const { node, args } = followValue(checker, value)
  if (ast.isTaggedTemplateExpression(node))
    return fillTemplate(node.template, (part) => writeSql(checker, { node: part, args }))
  if (ast.isCallExpression(node) && node.expression.getText().startsWith('sql.')) {
    const given = node.arguments.map((one) => ({ node: one, args }))
    return writeHelper(checker, node.expression.getText(), given)
  }
  return isFragment(checker, node) ? UNKNOWN : PARAMETER
}

function fillTemplate(template: ast.TemplateLiteral, write: (part: ast.Node) => string): string {
  if (!ast.isTemplateExpression(template)) return template.text
  const spans = template.templateSpans.map((span) => write(span.expression) + span.literal.text)
  return template.head.text + spans.join('')
}

/** Kysely's `sql.join`, `sql.raw`, `sql.lit`, and its helpers for names. */
function writeHelper(checker: Checker, helper: string, [first, second]: readonly Value[]): string {
  if (!first) return UNKNOWN
  if (helper === 'sql.join') {
    const items = listItems(checker, first).map((item) => (item ? writeSql(checker, item) : UNKNOWN))
    return items.join(second ? writeSql(checker, second) : ', ') || UNKNOWN
  }
  const text = writeText(checker, first)
  if (helper === 'sql.raw') return text
  if (text.includes(UNKNOWN)) return UNKNOWN
  if (helper !== 'sql.lit') return `"${text.replaceAll('.', '"."')}"`
  return ast.isNumericLiteral(followValue(checker, first).node) ? text : `'${text.replaceAll("'", "''")}'`
}

/** The items of an array literal, also through spreads and `map`. Unknown ones are one `undefined`. */
function listItems(checker: Checker, list: Value): (Value | undefined)[] {
  const { node, args } = followValue(checker, list)
  if (ast.isArrayLiteralExpression(node))
    return [...node.elements].flatMap((item) =>
      ast.isSpreadElement(item) ? listItems(checker, { node: item.expression, args }) : { node: item, args },
    )
  if (!ast.isCallExpression(node) || !ast.isPropertyAccessExpression(node.expression)) return [undefined]
  const [callback] = node.arguments
  if (node.expression.name.text !== 'map' || !callback) return [undefined]
  return listItems(checker, { node: node.expression.expression, args }).map((item) =>
    findReturned(checker, { node: callback, args }, item ? [item] : []),
  )
}

function writeText(checker: Checker, value: Value): string {
  const { node, args } = followValue(checker, value)
  if (ast.isStringLiteral(node) || ast.isNumericLiteral(node)) return node.text
  if (!ast.isTemplateExpression(node) && !ast.isNoSubstitutionTemplateLiteral(node)) return UNKNOWN
  return fillTemplate(node, (part) => writeText(checker, { node: part, args }))
}

const fragments = new WeakMap<ast.Node, boolean>()

function isFragment(checker: Checker, node: ast.Node): boolean {
  if (!fragments.has(node)) {
    const type = checker.getTypeAtLocation(node)
    const members = type?.isUnionType() ? type.getTypes() : [type]
    const isSql = members.some(
      (one) => one?.isObjectType() && checker.getPropertyOfType(one, 'toOperationNode'),
    )
    fragments.set(node, isSql)
  }
  return fragments.get(node) === true
}
