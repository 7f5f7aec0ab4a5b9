import { join } from 'node:path'
import * as ast from 'typescript/ast'
import { API, type Project, TypeFlags } from 'typescript/sync'
import { root } from '../cluster.ts'
import { type Promised, readRowType } from './read-row-type.ts'
import { writeStatement } from './write-statement.ts'

export interface TypedQuery {
  /** File and line. */
  place: string
  statement: string
  promised: Promised[]
}

/** Every `sql<Row>` template and `query<Row>()` call in these files, as the compiler reads them. */
export function findQueries(paths: readonly string[]): TypedQuery[] {
  const api = new API({ cwd: root })
  try {
    const [project] = api.createSnapshot({ openProjects: [join(root, 'tsconfig.json')] }).getProjects()
    if (!project) throw new Error('the compiler did not open tsconfig.json')
    return paths.flatMap((path) => findInFile(project, path))
  } finally {
    api.close()
  }
}

function findInFile({ program, checker }: Project, path: string): TypedQuery[] {
  const file = program.getSourceFile(join(root, path))
  if (!file) throw new Error(`${path} is not in tsconfig.json`)
  const queries: TypedQuery[] = []
  const visit = (node: ast.Node): void => {
    const [claim, source] = splitQuery(node)
    const row = claim && checker.getTypeFromTypeNode(claim)
    // `sql<boolean>` is an expression, and has no rows
    if (row && source && !(row.flags & TypeFlags.Primitive))
      queries.push({
        place: `${path}:${file.getLineAndCharacterOfPosition(node.getStart()).line + 1}`,
        statement: writeStatement(checker, source),
        promised: readRowType(checker, row),
      })
    node.forEachChild(visit)
  }
  visit(file)
  return queries
}

function splitQuery(node: ast.Node): [claim?: ast.TypeNode | undefined, source?: ast.Node | undefined] {
  if (ast.isTaggedTemplateExpression(node)) return [node.typeArguments?.[0], node]
  if (!ast.isCallExpression(node) || !node.typeArguments || !node.expression.getText().endsWith('.query'))
    return []
  const [first] = node.arguments
  if (!first || !ast.isObjectLiteralExpression(first)) return [node.typeArguments[0], first]
  const text = [...first.properties]
    .filter(ast.isPropertyAssignment)
    .find(({ name }) => name.getText() === 'text')
  return [node.typeArguments[0], text?.initializer ?? first]
}
