import { Readable } from 'node:stream'
import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { sendDownload } from '../../../platform/http/download.ts'
import { csvLine } from '../../../platform/lib/formats/csv/csv-write.ts'
import { writeXlsx } from '../../../platform/lib/formats/spreadsheet/xlsx-write.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { addressOf, BAHASA, wordsIn } from '../../../platform/lib/words/words.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { FILE_TYPES } from '../../../measures/indikator/indikator-files.ts'
import {
  findPublicPlans,
  type PublicPlan,
  type PublicYear,
  SILENT,
} from '../../../measures/rencana/find-public.ts'
import { HAMBATAN_NAMES } from '../../../measures/rencana/laporan.ts'
import { JENIS_BERKAS } from './angka-files.ts'
import { NATION } from './angka-words.ts'
import type { AngkaDeps } from './read-place.ts'

const KABKOTA = 4
const params = Type.Object({ kode: Type.String({ maxLength: 10 }), jenis: Type.Enum([...JENIS_BERKAS]) })

type Line = Readonly<Record<string, string | number | null>>

/**
 * GET /angka/kebutuhan/:kode/:jenis, for anybody: need, budget and obstacles of every regency in a place, a line for each year.
 * They change daily, so they are no part of a month's file, which never does.
 */
export function addKebutuhanRoutes(app: FastifyInstance, { publik, wilayah }: AngkaDeps): void {
  const regencies = wilayah.children(null).flatMap(({ kode }) => wilayah.children(kode))
  for (const bahasa of BAHASA)
    app
      .withTypeProvider<TypeBoxTypeProvider>()
      .get(
        addressOf(bahasa, '/angka/kebutuhan/:kode/:jenis'),
        { schema: { params } },
        async (request, reply) => {
          const { kode, jenis } = request.params
          const place = kode === NATION ? '' : kode
          if (kode !== NATION && (kode.length > KABKOTA || !wilayah.find(kode)))
            throw new Problem('halaman.tidak_ada')
          const plans = await findPublicPlans(publik, place)
          const lines = regencies
            .filter((one) => one.kode.startsWith(place))
            .flatMap((one) =>
              linesOf({ kode_wilayah: one.kode, wilayah: one.nama }, plans.get(one.kode) ?? SILENT),
            )
          const name = `setara-kebutuhan-${kode}.${jenis}`
          return sendDownload(reply, {
            name,
            type: FILE_TYPES[jenis],
            body: write(jenis, lines),
            isPublic: true,
          })
        },
      )
}

/** An empty cell is unknown, not zero. */
function linesOf(place: Line, { years, hambatan }: PublicPlan): Line[] {
  const obstacles = {
    ...Object.fromEntries(HAMBATAN_NAMES.map((name) => [`hambatan_${name}`, hambatan?.levels[name] ?? null])),
    hambatan_dilaporkan: hambatan && dateOf(hambatan.per),
  }
  return (years.length > 0 ? years : [undefined]).map((year) => ({
    ...place,
    ...cellsOf(year),
    ...obstacles,
  }))
}

function cellsOf(year: PublicYear | undefined): Line {
  const { tahun = null, kebutuhan = null, pagu = null, realisasi = null, tim_ada = null } = year ?? {}
  return {
    tahun,
    perlu_rupiah: kebutuhan?.rupiah ?? null,
    pagu,
    realisasi,
    perlu_tim: kebutuhan?.tim ?? null,
    tim_ada: tim_ada && 'jumlah' in tim_ada ? tim_ada.jumlah : null,
    keadaan_tim_ada:
      tim_ada?.keadaan === 'di_bawah' ? 'di_bawah_10' : (tim_ada?.keadaan ?? 'tidak_diketahui'),
    medan: kebutuhan ? (kebutuhan.terberat ? 'asumsi' : 'dicatat') : 'tidak_diketahui',
    desa_tanpa_medan: kebutuhan?.terberat?.desa ?? null,
    perlu_rupiah_terberat: kebutuhan?.terberat?.rupiah ?? null,
    perlu_tim_terberat: kebutuhan?.terberat?.tim ?? null,
    dihitung: kebutuhan?.dihitung ?? null,
  }
}

function write(jenis: keyof typeof FILE_TYPES, lines: readonly Line[]): string | Readable {
  const header = Object.keys(lines[0] ?? {})
  const rows = [header, ...lines.map((line) => Object.values(line))]
  switch (jenis) {
    case 'csv':
      return rows.map((row) => csvLine(row.map((cell) => String(cell ?? '')))).join('')
    case 'xlsx':
      return Readable.from(writeXlsx({ nama: 'Kebutuhan', widths: header.map(() => 22), rows }))
    case 'json': {
      const { kebutuhan, lisensi } = wordsIn('id').angka
      return JSON.stringify({ keterangan: kebutuhan.pembuka, lisensi, kebutuhan: lines })
    }
  }
}
