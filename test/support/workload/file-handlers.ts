import { randomUUID } from 'node:crypto'
import { fieldsOf } from '../files/impor.ts'
import { BUKTI } from '../years/life-events.ts'
import { HOME } from '../years/story.ts'
import { getRow, type Handler, linkedId, OPERATOR } from './world.ts'

const judgePair: Handler = async (world, nama, matter) => {
  const pasangan_id = linkedId(matter)
  const { pair } = await getRow<{ pair: string[] }>(
    world,
    'select array[individu_id, individu_id_lain] as pair from pasangan where pasangan_id = $1',
    pasangan_id,
  )
  const [one, other] = pair.map((id) => world.residents.get(id)?.nik ?? id)
  await world.office.post(nama, 'pasangan/judgePasangan', {
    pasangan_id,
    putusan: one === other ? 'sama' : 'beda',
  })
}

/** What an import leaves behind. */
export const FILE_HANDLERS: Readonly<Record<string, Handler>> = {
  async impor_dibaca(world, nama) {
    const file = await getRow(world, `select impor_id from impor where tahap = 'ditinjau'`)
    await world.office.post(world.office.hasMinistry ? 'ratna' : nama, 'impor/approveImpor', file)
  },
  beda: ({ office }, nama, matter) =>
    office.post(nama, 'beda/decideBeda', {
      beda_dipilih: [linkedId(matter)],
      putusan_beda: 'diabaikan',
      bukti: BUKTI,
    }),
  async beda_kolom({ office }, nama, { href }) {
    const { kumpulan_id, undian_id } = fieldsOf(await office.get(nama, href))
    await office.post(nama, 'beda/decideKolom', {
      kumpulan_id,
      undian_id,
      putusan_kolom: 'diabaikan',
      bukti: BUKTI,
    })
  },
  terhalang(world, nama, matter) {
    if (matter.href.startsWith('/petugas/telaah/')) return judgePair(world, nama, matter)
    if (nama === OPERATOR)
      return world.office.post(nama, `perkara/${randomUUID()}/openRujukan`, {
        individu_id: matter.individu_id,
      })
    return world.office.post(nama, 'individu/correctIndividu', {
      individu_id: matter.individu_id,
      nik: world.residents.get(matter.individu_id ?? '')?.nik,
      menurut: 'dokumen',
      mulai: world.office.today,
      bukti: BUKTI,
    })
  },
  async terhalang_rujuk({ office }, nama, { href }) {
    const { daftar_rujukan } = fieldsOf(await office.get(nama, href))
    await office.post(nama, 'anomali/referTerhalang', { kode_kabkota: HOME, daftar_rujukan })
  },
  async 'rujukan.dibuka'(world, nama, { perkara }) {
    const { individu_id } = await getRow<{ individu_id: string }>(
      world,
      'select individu_id from perkara where perkara_id = $1',
      perkara?.perkara_id,
    )
    await world.office.post(nama, `perkara/${perkara?.perkara_id}/finishRujukan`, {
      nik: world.residents.get(individu_id)?.nik,
    })
  },
  telaah: judgePair,
  async telaah_pasti({ office }, nama, { href }) {
    const { daftar_pasangan } = fieldsOf(await office.get(nama, href))
    await office.post(nama, 'pasangan/judgePasanganPasti', { kode_kabkota: HOME, daftar_pasangan })
  },
}
