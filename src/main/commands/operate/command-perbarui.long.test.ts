import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import {
  copyFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { remove, root } from '../../../../test/support/cluster.ts'
import { freshHome } from '../../../../test/support/operation/launch.ts'

const place = freshHome()
after(() => remove(place))

test('programmes that an office wrote in the folder of version 0.9.1 move to its register, and later changes there stay', () => {
  const [old, link, data] = [join(place, 'setara-0.9.1'), join(place, 'setara'), join(place, 'data')]
  mkdirSync(join(old, 'program'), { recursive: true })
  copyFileSync(join(root, 'program', 'pkh.yaml'), join(old, 'program', 'pkh.yaml'))
  const [before, now] = [join(old, 'program', 'beras.yaml'), join(data, 'program', 'beras.yaml')]
  const text = readFileSync(join(root, 'program', 'blt-desa.yaml'), 'utf8').replace('BLT_DESA', 'BERAS')
  writeFileSync(before, text)
  utimesSync(before, 0, 0)
  symlinkSync(old, link)
  const upgrade = () => {
    // There is no register to back up, so it goes no further.
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      [join(root, 'bin', 'setara.mjs'), 'perbarui', '--tautan', link],
      { env: { ...process.env, SETARA_DATA: data }, encoding: 'utf8' },
    )
    assert.equal(status, 1)
    assert.match(stdout, /1\. Mencadangkan/)
    assert.match(stderr, /Versi lama tetap berjalan dan tidak ada yang hilang/)
  }
  upgrade()
  assert.deepEqual(readdirSync(join(data, 'program')), ['beras.yaml'])
  assert.equal(readFileSync(now, 'utf8'), text)
  writeFileSync(now, `${text}# diubah\n`)
  upgrade()
  assert.match(readFileSync(now, 'utf8'), /# diubah/)
})
