import { readFileSync } from 'node:fs'
import { type OpenModel, openModel } from './score-online.ts'

const FILE = new URL('../../../data/pemadanan/model-individu.json', import.meta.url)

let opened: OpenModel | undefined

/**
 * The register's own linkage model, loaded and warmed up. The first call blocks the process for up to a second, so
 * servers and workers make it before they accept requests or jobs.
 */
export function openModelIndividu(): OpenModel {
  opened ??= warm(openModel(readFileSync(FILE, 'utf8')))
  return opened
}

/**
 * Compares one sample record, so that tables which are built on first use (frequent values, former villages) exist
 * before the first request.
 */
function warm(padan: OpenModel): OpenModel {
  const satu = padan.encode({
    nik: '3201014107600001',
    no_kk: '3201010101100001',
    nama_lengkap: 'Siti Aminah',
    nama_ibu_kandung: 'Aminah',
    tanggal_lahir: '1960-07-01',
    jenis_kelamin: 'P',
    tempat_lahir: 'Bogor',
    kode_desa: '3201011001',
    alamat: 'Kp. Babakan RT 001 RW 001',
  })
  padan.score(satu, satu)
  return padan
}
