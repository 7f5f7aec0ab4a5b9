import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { holderOf } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { objectTo } from '../../../test/support/citizen/sanggahan.ts'
import { act, createRegency } from '../../../test/support/regency.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { lookPengaduan } from '../pengaduan/look-pengaduan.ts'
import { pengaduan } from '../pengaduan/steps.ts'
import { getRow, readPerkara } from '../../core/perkara/perkara-store.ts'
import { divertSanggahan } from './screen-sanggahan.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

async function lookAt(id: string): Promise<string> {
  return act(regency, 'tuti', async (a) => {
    const [perkara] = await readPerkara(a, pengaduan, [id])
    assert.ok(perkara)
    return JSON.stringify(await lookPengaduan(a, perkara))
  })
}

test('an objection that is really a complaint is handed over to the inspectorate, and its maker follows it with the same ticket', async () => {
  const id = uuidFrom('sanggahan', 'suap')
  const said = {
    alasan: 'lainnya',
    cerita: 'Ia minta seratus ribu.',
    penyanggah: 'Tetangga Rahasia',
  } as const
  await objectTo(regency, 'Pak Kaur', { perkara_id: id, ...said })
  const step = { perkara_id: id, peristiwa_id: uuidFrom(id, 'alih'), ke: 'dialihkan' as const }
  await act(regency, 'budi', (a) => divertSanggahan.take(a, [step]))
  await act(regency, 'budi', (a) => divertSanggahan.take(a, [step]))
  const child = uuidFrom(id, 'pengaduan')
  const own = await act(regency, holderOf(id), (a) => getRow(a, child))
  assert.deepEqual([own.jenis, own.status, own.akar_id], ['pengaduan', 'diterima', id])
  assert.ok(own.tenggat)
  assert.match(await lookAt(child), /Pak Kaur\\nIa minta seratus ribu/)
  assert.doesNotMatch(await lookAt(child), /Rahasia/, 'who wrote it stays sealed')
  await assert.rejects(
    act(regency, 'budi', (a) => getRow(a, child)),
    { code: 'perkara.tidak_ada' },
    'who handed it on does not read it again',
  )
})
