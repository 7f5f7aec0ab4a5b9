import type pg from 'pg'
import { sealBlock } from '../../../src/platform/keys/block.ts'
import type { Keystore } from '../../../src/platform/keys/keys.ts'
import { uuidBytes, uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { sealRentan } from '../../../src/core/penduduk/protection/rentan.ts'
import { monthIn2026, type Population } from './known-population.ts'

type Row = Readonly<Record<string, unknown>>
type Tables = Readonly<Record<string, readonly Row[]>>

const NOBODY = uuidFrom('nobody')
const MONTHS = [4, 5, 6, 7, 8, 9, 10, 11, 12]
/** What a required column gets when the population says nothing about it. */
const FILLERS: Readonly<Record<string, string>> = {
  uuid: 'gen_random_uuid()',
  text: 'gen_random_uuid()::text',
  bytea: `''::bytea`,
  integer: '0',
  boolean: 'false',
  date: `date '2026-01-01'`,
}

const noon = (day: string) => `${day}T12:00:00+07:00`
const hex = (bytes: Buffer) => `\\x${bytes.toString('hex')}`

/**
 * Writes the population into 3201 as the register would hold it after a year. The guards that a real history would satisfy are taken
 * away first. `isRecorded`: the ministry decides elsewhere, so there are its recorded answers and no lists.
 */
export async function storePopulation(
  owner: pg.Client,
  keystore: Keystore,
  known: Population,
  isRecorded: boolean,
): Promise<void> {
  const tables: Tables = {
    ...peopleOf(known, keystore),
    ...casesOf(known),
    ...(isRecorded ? answersOf(known) : listsOf(known, keystore)),
    ...newsOf(known),
  }
  await storeUnguarded(owner, tables, '3201')
}

/** Takes the tables' keys and checks away, and writes these rows of one regency; a required column that they lack gets a filler. */
export async function storeUnguarded(owner: pg.Client, tables: Tables, kode_kabkota: string): Promise<void> {
  for (const [table, rows] of Object.entries(tables)) {
    const guards = await owner.query<{ name: string }>(
      `select conname as name from pg_constraint where conrelid = $1::regclass and contype in ('f', 'c')`,
      [table],
    )
    for (const { name } of guards.rows) await owner.query(`alter table ${table} drop constraint "${name}"`)
    if (rows.length === 0) continue
    const required = await owner.query<{ name: string; type: string }>(
      `select attname as name, atttypid::regtype::text as type from pg_attribute
       where attrelid = $1::regclass and attnum > 0 and attnotnull and not atthasdef and attname <> 'kode_kabkota'`,
      [table],
    )
    const given = Object.keys(rows[0] ?? {})
    const filled = required.rows.filter(({ name }) => !given.includes(name))
    await owner.query(
      `insert into ${table} (${[...given, ...filled.map(({ name }) => name)].join()}, kode_kabkota)
       select ${[...given, ...filled.map(({ type }) => FILLERS[type])].join()}, $2 from json_populate_recordset(null::${table}, $1)`,
      [JSON.stringify(rows), kode_kabkota],
    )
    await owner.query(`analyze ${table}`)
  }
}

function peopleOf({ people, visits }: Population, keystore: Keystore): Tables {
  const heads = people.filter(({ isHead }) => isHead)
  // a version's row is written when the next one is, which says who wrote it
  const changes = people.map((one) => ({ one, own: one.checks.filter(({ by }) => by !== 'peristiwa') }))
  const sourceOf = (check?: { by: string }) => (check?.by === 'versi' ? 'kunjungan' : 'impor')
  return {
    keluarga: heads.map(({ keluarga, desa }) => ({ keluarga_id: keluarga, kode_desa: desa })),
    individu: changes.flatMap(({ one, own }) =>
      [one.id, one.twin ?? []].flat().map((individu_id) => ({
        individu_id,
        kode_desa: one.desa,
        nama_lengkap: `Orang ${individu_id.slice(0, 8)}`,
        jenis_kelamin: one.isWoman ? 'P' : 'L',
        tanggal_lahir: one.born,
        rentan_enc: hex(
          sealRentan(keystore, {
            individu_id,
            hamil_sampai: null,
            disabilitas: one.isDisabled ? ['melihat'] : [],
          }),
        ),
        versi: 1 + own.length,
        sumber: sourceOf(own.at(-1)),
        status_padan: one.padan,
        terdaftar_sejak: one.listed,
        kematian_id: one.isAlive ? null : NOBODY,
        digabung_ke: individu_id === one.id ? null : one.id,
        created_at: noon(one.twin !== null && individu_id === one.id ? '2026-12-15' : one.entered),
      })),
    ),
    individu_versi: changes.flatMap(({ one, own }) =>
      own.map(({ day }, at) => ({
        individu_id: one.twin ?? one.id,
        versi: at + 1,
        sumber: sourceOf(own[at - 1]),
        created_at: noon(day),
      })),
    ),
    peristiwa_penting: people.flatMap(({ id, twin, checks }) =>
      checks
        .filter(({ by }) => by === 'peristiwa')
        .map(({ day }) => ({ individu_id: twin ?? id, petugas_id: NOBODY, waktu: noon(day) })),
    ),
    anggota_keluarga: people.map(({ id, keluarga, isHead }) => ({
      individu_id: id,
      keluarga_id: keluarga,
      hubungan_keluarga: isHead ? 1 : 4,
    })),
    hunian: heads.flatMap(({ keluarga, isHomeless }) =>
      [!isHomeless, isHomeless].map((tanpa_tempat_tinggal, at) => ({
        keluarga_id: keluarga,
        versi: at + 1,
        tanpa_tempat_tinggal,
      })),
    ),
    kelompok: ['komunitas_adat', 'panti'].map((jenis_kelompok) => ({
      kelompok_id: uuidFrom(jenis_kelompok),
      jenis_kelompok,
    })),
    anggota_kelompok: people.map(({ id, isAdat }) => ({
      individu_id: id,
      kelompok_id: uuidFrom(isAdat ? 'komunitas_adat' : 'panti'),
    })),
    kunjungan_keluarga: visits.map(({ head, day, isMet }) => ({
      keluarga_id: head.keluarga,
      dikunjungi_pada: day,
      hasil: isMet ? 'ditemui' : 'tidak_ditemukan',
    })),
  }
}

function casesOf({ cases, interviews, notices, meetings }: Population): Tables {
  const of = (jenis: string) => cases.filter((one) => one.jenis === jenis)
  return {
    perkara: cases.map(({ id, jenis, jalur, kanal, person, day, steps }) => ({
      perkara_id: id,
      akar_id: id,
      jenis,
      jalur,
      kanal,
      individu_id: jenis === 'usulan' && day === '2026-06-30' ? (person.twin ?? person.id) : person.id,
      kode_desa: person.desa,
      urutan: steps.length,
      created_at: noon(day),
    })),
    peristiwa: cases.flatMap(({ id, jenis, jalur, person, steps }) =>
      steps.map(({ day, ke, tindakan }, at) => ({
        perkara_id: id,
        jenis,
        jalur,
        kode_desa: person.desa,
        urutan: at + 1,
        ke,
        tindakan,
        waktu: noon(day),
      })),
    ),
    kelayakan: of('kelayakan').map(({ id, person, about, steps }) => ({
      perkara_id: id,
      individu_id: person.id,
      kode_desa: person.desa,
      program: about,
      terbuka: steps.length === 1,
    })),
    pengaduan: of('pengaduan').map(({ id, about }) => ({ perkara_id: id, jenis_pengaduan: about })),
    verifikasi: interviews.map(({ usulan, day, same }) => ({
      perkara_id: usulan.id,
      jenis: 'mutu',
      waktu: noon(day),
      jawaban: Object.fromEntries(same.map((sama, at) => [`soal_${at}`, { jawab: true, sama }])),
    })),
    kabar: notices.map(({ person, day, arrived, isVoid }) => ({
      individu_id: person.id,
      kode_desa: person.desa,
      status: isVoid ? 'batal' : 'terkirim',
      created_at: noon(day),
      sampai_pada: arrived && noon(arrived),
    })),
    musyawarah: meetings.map(({ desa, day, hasQuorum }) => ({
      kode_desa: desa,
      tanggal: day,
      kuorum_inklusi: hasQuorum,
      waktu: noon(day),
    })),
  }
}

function listsOf({ places }: Population, keystore: Keystore): Tables {
  const lines = places.flatMap((place, at) =>
    MONTHS.filter((month) => place.first <= month && month <= place.last).map((month) => ({
      place,
      nomor: place.isWaiting ? null : at + 1,
      key: {
        periode: monthIn2026(month),
        program: place.program,
        keluarga_id: place.head.keluarga,
        individu_id: place.head.id,
      },
    })),
  )
  return {
    penetapan_kabkota: MONTHS.map(monthIn2026).map((periode) => ({ periode, waktu: noon(`${periode}-20`) })),
    penetapan_program: MONTHS.flatMap((month) =>
      ['BPNT', 'PKH'].map((program) => ({ periode: monthIn2026(month), program })),
    ),
    penetapan_butir: lines.map(({ place, nomor, key }) => ({
      ...key,
      nomor,
      alasan: place.isWaiting ? 'program.di_luar_kuota' : 'program.masuk_kuota',
      kode_desa: place.head.desa,
    })),
    penetapan_nilai: lines
      .filter(({ key }) => key.program === 'PKH')
      .map(({ place, key }) => {
        const rupiah = Buffer.alloc(6)
        rupiah.writeUIntBE(place.worth, 0, 6)
        const id = uuidBytes(uuidFrom(key.periode, key.program, key.keluarga_id, key.individu_id))
        return { ...key, nilai_enc: hex(sealBlock(keystore, 'penetapan_nilai', id, rupiah)) }
      }),
  }
}

function answersOf({ places }: Population): Tables {
  const kepesertaan = places
    .filter(({ isWaiting }) => !isWaiting)
    .flatMap(({ head, program, first, last }) =>
      [first, last + 1]
        .filter((month) => month <= 12)
        .map((month) => ({
          program,
          keluarga_id: head.keluarga,
          status: month === first ? 'ikut' : 'berhenti',
          tanggal_sumber: `${monthIn2026(month)}-20`,
          pencatatan_id: NOBODY,
        })),
    )
  return { kepesertaan }
}

function newsOf({ payments, ratings }: Population): Tables {
  return {
    pembayaran: payments.flatMap(({ place: { head, program }, month, months, due, instalments }) => {
      const periode = monthIn2026(month)
      const about = { program, periode, keluarga_id: head.keluarga, jumlah_bulan: months, jatuh_tempo: due }
      const paid = instalments.map(({ day, rupiah }) => ({
        keadaan: 'dibayar',
        tanggal: day,
        jumlah: rupiah,
      }))
      // the first payment is sent twice
      return [{ keadaan: 'si', tanggal: `${periode}-01`, jumlah: 1 }, ...paid, ...paid.slice(0, 1)].map(
        (said) => ({
          ...about,
          ...said,
          waktu: noon(said.tanggal),
        }),
      )
    }),
    penilaian: ratings.map(
      ({ place: { head, program }, day, answers: [sampai, utuh, tepat_waktu, berguna] }) => ({
        program,
        keluarga_id: head.keluarga,
        kode_desa: head.desa,
        waktu: noon(day),
        sampai,
        utuh,
        tepat_waktu,
        berguna,
      }),
    ),
  }
}
