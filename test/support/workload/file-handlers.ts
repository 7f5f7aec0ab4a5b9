import { fieldsOf } from '../files/impor.ts'
import { BUKTI } from '../years/life-events.ts'
import { HOME } from '../years/story.ts'
import { getRow, type Handler, linkedId } from './world.ts'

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
  terhalang: ({ office, residents }, nama, { individu_id }) =>
    office.post(nama, 'individu/correctIndividu', {
      individu_id,
      nik: residents.get(individu_id ?? '')?.nik,
      menurut: 'dokumen',
      mulai: office.today,
      bukti: BUKTI,
    }),
  async telaah(world, nama, matter) {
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
  },
  async telaah_pasti({ office }, nama, { href }) {
    const { daftar_pasangan } = fieldsOf(await office.get(nama, href))
    await office.post(nama, 'pasangan/judgePasanganPasti', { kode_kabkota: HOME, daftar_pasangan })
  },
}
