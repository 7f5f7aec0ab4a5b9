import * as ast from 'typescript/ast'
import { type Checker, SymbolFlags } from 'typescript/sync'

/** An expression, with the arguments of the calls that led to it, by their parameters. */
export interface Value {
  node: ast.Node
  args: ReadonlyMap<ast.Node, Value>
}

/**
 * Follows constants, arguments and calls of our own functions to the expression that they stand for. Of several
 * possible ones it takes a condition's first branch and a function's longest `return`.
 */
export function followValue(checker: Checker, value: Value): Value {
  const next = findNext(checker, value)
  return next ? followValue(checker, next) : value
}

function findNext(checker: Checker, { node, args }: Value): Value | undefined {
  if (ast.isParenthesizedExpression(node) || ast.isAsExpression(node) || ast.isSatisfiesExpression(node))
    return { node: node.expression, args }
  if (ast.isConditionalExpression(node))
    return { node: isOmitted(checker, { node: node.condition, args }) ? node.whenFalse : node.whenTrue, args }
  if (ast.isCallExpression(node)) {
    const given = node.arguments.map((one) => ({ node: one, args }))
    return findReturned(checker, { node: node.expression, args }, given)
  }
  if (!ast.isIdentifier(node) && !ast.isPropertyAccessExpression(node)) return undefined
  const declared = findDeclaration(checker, node)
  if (!declared) return undefined
  if (ast.isFunctionDeclaration(declared)) return { node: declared, args }
  if (ast.isVariableDeclaration(declared) || ast.isPropertyAssignment(declared))
    return declared.initializer && { node: declared.initializer, args }
  if (!ast.isParameterDeclaration(declared)) return undefined
  return args.get(declared) ?? (declared.initializer && { node: declared.initializer, args })
}

/** An optional parameter that the call has left out. */
function isOmitted(checker: Checker, value: Value): boolean {
  const { node, args } = followValue(checker, value)
  const declared = ast.isIdentifier(node) && findDeclaration(checker, node)
  if (!declared || !ast.isParameterDeclaration(declared)) return false
  return declared.questionToken !== undefined && args.has(declared.parent)
}

/** What a function returns for these arguments. Recursion is not followed. */
export function findReturned(checker: Checker, callee: Value, given: readonly Value[]): Value | undefined {
  const { node, args: outer } = followValue(checker, callee)
  if (!(ast.isFunctionDeclaration(node) || ast.isArrowFunction(node)) || !node.body || outer.has(node))
    return undefined
  const args = new Map(outer).set(node, callee)
  for (const [index, argument] of given.entries()) {
    const parameter = node.parameters[index]
    if (parameter && !parameter.dotDotDotToken) args.set(parameter, argument)
  }
  const returned = ast.isBlock(node.body)
    ? listReturns(node.body).toSorted((a, b) => b.end - b.pos - (a.end - a.pos))[0]
    : node.body
  return returned && { node: returned, args }
}

function listReturns(node: ast.Node): ast.Node[] {
  if (ast.isBlock(node)) return [...node.statements].flatMap(listReturns)
  if (ast.isIfStatement(node)) return listReturns(node.thenStatement)
  return ast.isReturnStatement(node) && node.expression ? [node.expression] : []
}

/** Each question to the compiler is a round trip to its process, and fragments are met many times. */
const declarations = new WeakMap<ast.Node, ast.Node | undefined>()

function findDeclaration(checker: Checker, name: ast.Node): ast.Node | undefined {
  if (!declarations.has(name)) {
    const local = checker.getSymbolAtLocation(name)
    const symbol = local && local.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(local) : local
    const handle = symbol?.valueDeclaration
    declarations.set(name, handle?.path.endsWith('.d.ts') ? undefined : handle?.resolve())
  }
  return declarations.get(name)
}
