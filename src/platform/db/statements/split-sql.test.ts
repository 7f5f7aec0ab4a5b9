import assert from 'node:assert/strict'
import { test } from 'node:test'
import { splitSql } from './split-sql.ts'

test('splits into statements, each with the comments before it', () => {
  assert.deepEqual(
    splitSql('-- two tables;\ncreate table a (n int);\n\ncreate table b (n int);\n-- the end\n'),
    ['-- two tables;\ncreate table a (n int)', 'create table b (n int)'],
  )
  assert.deepEqual(splitSql('select 1'), ['select 1'])
  assert.deepEqual(splitSql(' ;; -- nothing\n'), [])
})

test('a semicolon in text, in a name, in a comment or in a function body does not end a statement', () => {
  const one = [
    `select 'it''s; so', "a;b" -- now; here`,
    `do $$ begin perform 1; end $$`,
    `create function f() returns text language sql as $body$ select '$$;'; $body$`,
    `create function g() returns int begin atomic select case when true then 1 end; select 2; end`,
  ]
  assert.deepEqual(splitSql(one.join('\n;\n')), one)
})
