import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { linkCases } from '../../core/perkara/case-names.ts'
import { warnKuota } from '../pbi/kuota-state.ts'
import type { Cell, Section } from '../../core/perkara/look.ts'
import { isOpen } from '../../core/periode/periode.ts'
import { findPlace } from '../../core/periode/periode-store.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { BATCH_KINDS } from './batch-kinds.ts'
import { lastSetuju, mayLeave } from './izin-store.ts'
import { KEGIATAN, KEGIATAN_PENGESAHAN, type KegiatanPengesahan } from './pengesahan.ts'
import { findLeftOut } from './read-batch.ts'

/**
 * The cases that the next list would have, the newest of each activity. Between two windows they wait; `isOnlyNow` leaves
 * them out then. It is for counting the lists, so it names nobody.
 */
export async function lookReady(act: Act, { isOnlyNow = false } = {}): Promise<Section[]> {
  const { kabkota, peran } = act.actor
  const sections: Section[] = []
  for (const kode_kabkota of kabkota === '*' ? [] : kabkota.split(','))
    for (const kegiatan of KEGIATAN_PENGESAHAN) {
      const { jumlah, cases } = await findLeftOut(act, { kegiatan, kode_kabkota })
      const isNow = await mayFreeze(act, kegiatan, kode_kabkota)
      if (!isOnlyNow && peran !== 'penandatangan')
        sections.push(...(await warnUnasked(act, kegiatan, kode_kabkota)))
      if (jumlah === 0 || (isOnlyNow && !isNow)) continue
      if (kegiatan === 'pbi' && !isOnlyNow && peran !== 'penandatangan')
        sections.push(...(await warnKuota(act, kode_kabkota)))
      const nameOf = await findNames(
        act,
        cases.map(({ kode_desa }) => kode_desa),
      )
      const caseOf = await linkCases(act, isOnlyNow ? [] : cases, 'pengesahan')
      const more = jumlah > cases.length ? `, ${cases.length} terbaru` : ''
      sections.push({
        title: `${isNow ? 'Siap dibekukan' : 'Siap, dan dibekukan bila masanya dibuka lagi'}: ${KEGIATAN[kegiatan].nama} (${jumlah.toLocaleString('id')}${more})`,
        columns: ['Nama', 'Desa', 'Siap sejak'],
        rows: cases.map(({ perkara_id, kode_desa, waktu }): Cell[] => [
          caseOf(perkara_id),
          nameOf.get(kode_desa) ?? kode_desa,
          dateOf(waktu),
        ]),
        ...(peran === 'kepala_opd' &&
          isNow && {
            next: {
              href: `/petugas/pengesahan/freezeBatch?kegiatan=${kegiatan}`,
              text: 'Bekukan daftar ini',
            },
          }),
      })
    }
  return sections
}

/** Who freezes must know that protected people would stay behind. */
async function warnUnasked(act: Act, kegiatan: KegiatanPengesahan, kode_kabkota: string): Promise<Section[]> {
  if (!act.luar.includes('kementerian')) return []
  const { jenis, siap, jalur } = BATCH_KINDS[kegiatan]
  const { rows } = await sql`select from perkara p
    where p.kode_kabkota = ${kode_kabkota} and p.jenis = ${jenis} and p.status = ${siap} and p.tenggat is not null
      and p.jalur = any (${jalur}::text[]) and not ${mayLeave} and ${lastSetuju} is null`.execute(act.tx)
  if (rows.length === 0) return []
  return [
    {
      title: `Siap, tetapi belum ditanya izinnya: ${KEGIATAN[kegiatan].nama} (${rows.length})`,
      rows: [['Bila dibekukan', 'Orang yang dilindungi ini tidak ikut, dan menunggu daftar berikutnya.']],
      next: { href: '/petugas/izin', text: 'Tanyakan dahulu' },
    },
  ]
}

/** Is the window open in which the head of the office freezes this list? */
async function mayFreeze(act: Act, kegiatan: KegiatanPengesahan, kode_kabkota: string): Promise<boolean> {
  const { jendela } = BATCH_KINDS[kegiatan]
  return jendela === null || isOpen(jendela.beku, act.now, await findPlace(act.tx, kode_kabkota))
}

async function findNames({ tx }: Act, codes: readonly string[]): Promise<Map<string, string>> {
  const { rows } = await sql<{ kode: string; nama: string }>`
    select kode, nama from wilayah where kode = any (${[...new Set(codes)]}::text[])`.execute(tx)
  return new Map(rows.map(({ kode, nama }) => [kode, nama]))
}
