import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { X509Certificate } from 'node:crypto'
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { renderLetter } from '../../../../test/support/citizen/revisions.ts'
import { root } from '../../../../test/support/cluster.ts'
import { readSignedLetter } from '../surat/berkas-surat.ts'
import { overlaps } from '../pdf/find-ink.ts'
import { keyHashOf } from './signature-fault.ts'
import { verifyLetter } from '../surat/verify-letter.ts'

const JARS = ['pdfbox2', 'fontbox2', 'commons-logging', 'bcprov', 'bcpkix', 'bcutil', 'itext5'].map(
  (name) => `/usr/share/java/${name}.jar`,
)
const has = (...programs: string[]) => programs.every((one) => !spawnSync(one, ['-help']).error)
const NO_POPPLER = !has('openssl', 'pdfsig', 'certutil') && 'needs openssl, poppler-utils and libnss3-tools'
const NO_JAVA =
  !(has('openssl', 'javac') && JARS.every((jar) => existsSync(jar))) &&
  'needs openssl, a JDK, libpdfbox2-java, libitext5-java and libbcpkix-java'
/** The one that .ci/install makes, or the machine's. */
const PYTHON = [join(root, 'node_modules', '.cache', 'pyhanko', 'bin', 'python3'), 'python3'].find(
  (python) => spawnSync(python, ['-c', 'import pyhanko']).status === 0,
)
const NO_PYHANKO = !(has('openssl') && PYTHON) && 'needs openssl and pyHanko'

const folder = mkdtempSync(join(tmpdir(), 'setara-signers-'))
after(() => rmSync(folder, { recursive: true }))
const read = (file: string) => readFileSync(join(folder, file))
function run(command: string, ...more: string[]): string {
  const [program = '', ...words] = command.split(' ')
  return execFileSync(program, [...words, ...more], { cwd: folder, stdio: 'pipe', encoding: 'utf8' })
}

const letter = await renderLetter()
writeFileSync(join(folder, 'letter.pdf'), letter)
cpSync(join(import.meta.dirname, '../../../../test/support/signers'), folder, { recursive: true })
if (has('openssl')) createAuthority()

/** Keys, certificates, and a list and an OCSP answer from before and after the regent's certificate is revoked. */
function createAuthority(): void {
  const create = 'openssl req -x509 -config openssl.cnf -newkey rsa:2048 -nodes -days 9'
  run(`${create} -subj /CN=root -extensions root -keyout root.key -out root.pem`)
  for (const name of ['regent', 'initial', 'seal', 'clock']) {
    const kind = name === 'clock' ? name : 'person'
    run(
      `${create} -subj /CN=${name} -extensions ${kind} -keyout ${name}.key -out ${name}.pem -CA root.pem -CAkey root.key`,
    )
    run(
      `openssl pkcs12 -export -in ${name}.pem -inkey ${name}.key -certfile root.pem -name ${name} -passout pass:test -out ${name}.p12`,
    )
  }
  writeFileSync(join(folder, 'index.txt'), '')
  run('openssl ca -config openssl.cnf -revoke initial.pem')
  for (const [state, act] of [
    ['good', '-valid'],
    ['revoked', '-revoke'],
  ]) {
    run(`openssl ca -config openssl.cnf ${act} regent.pem`)
    run('openssl ca -config openssl.cnf -gencrl -out list.pem')
    run(`openssl crl -in list.pem -outform der -out ${state}.crl`)
    run(
      `openssl ocsp -index index.txt -CA root.pem -rsigner root.pem -rkey root.key -issuer root.pem -cert regent.pem -noverify -respout ${state}.ocsp`,
    )
  }
}

function open(file: string) {
  const signed = readSignedLetter(read(file), letter)
  if (typeof signed === 'string') assert.fail(`${file}: ${signed}`)
  return signed
}

async function judge(file: string): Promise<string> {
  const { fault, cap_waktu } = await verifyLetter(open(file), {
    roots: [new X509Certificate(read('root.pem'))],
    sidik_kunci: keyHashOf(new X509Certificate(read('regent.pem'))),
    at: new Date(),
  })
  return fault ?? (cap_waktu ? 'stamped' : 'accepted')
}

test('pdfsig: alone, after an initial, and before a seal', { skip: NO_POPPLER }, async () => {
  run('certutil -N -d sql:. --empty-password')
  for (const name of ['regent', 'initial', 'seal']) run(`pk12util -d sql:. -W test -i ${name}.p12`)
  const sign = (step: string) => run(`pdfsig -nssdir sql:. -add-signature -nick ${step}`)
  sign('regent letter.pdf s0.pdf')
  sign('initial letter.pdf s1.pdf')
  sign('regent s1.pdf s2.pdf')
  sign('seal s2.pdf s3.pdf')
  assert.equal(open('s0.pdf').signatures[0]?.signature.toString('hex', 0, 2), '3080', 'BER')
  for (const file of ['s0.pdf', 's2.pdf', 's3.pdf']) assert.equal(await judge(file), 'accepted', file)
  assert.equal(await judge('s1.pdf'), 'orang_lain')
})

test('every word that poppler finds on the page is where we say that ink is', { skip: NO_POPPLER }, () => {
  const { ink } = open('s0.pdf')
  const words = [
    ...run('pdftotext -bbox letter.pdf -').matchAll(/xMin="(.+?)" yMin="(.+?)" xMax="(.+?)" yMax="(.+?)"/g),
  ]
  assert.ok(words.length > 100)
  for (const [word, , yMin, xMax, yMax] of words) {
    const [x, y] = [Number(xMax) - 1, 841.89 - (Number(yMin) + Number(yMax)) / 2]
    assert.ok(
      ink.some((one) => one.isText && overlaps(one, { left: x, right: x, bottom: y, top: y })),
      word,
    )
  }
})

const JAVA_STEPS = {
  'pdfbox letter.pdf b0.pdf regent': 'accepted',
  'pdfbox-dss b0.pdf b1.pdf CRLs good.crl': 'accepted',
  'pdfbox-stamp b1.pdf b2.pdf': 'stamped',
  'pdfbox b2.pdf b3.pdf seal': 'stamped',
  'pdfbox-dss b0.pdf b4.pdf OCSPs good.ocsp': 'accepted',
  'pdfbox-dss b0.pdf b5.pdf CRLs revoked.crl': 'dicabut',
  'pdfbox-dss b0.pdf b6.pdf OCSPs revoked.ocsp': 'dicabut',
  'pdfbox-dss b5.pdf b7.pdf CRLs good.crl': 'dicabut',
  'pdfbox-streams letter.pdf b8.pdf regent': 'accepted',
  'pdfbox-dss b8.pdf b9.pdf CRLs good.crl': 'accepted',
  'itext letter.pdf i0.pdf initial 250,265,285,290': 'orang_lain',
  'itext i0.pdf i1.pdf regent 292,240,392,340 good.crl': 'accepted',
  'itext i1.pdf i2.pdf seal 80,150,200,230': 'accepted',
  'pdfbox-dss i2.pdf i3.pdf CRLs good.crl': 'accepted',
  'itext i1.pdf i4.pdf seal 180,580,260,600': 'menutupi',
  'itext letter.pdf i5.pdf regent 292,268,480,328 revoked.crl': 'dicabut',
  'itext b0.pdf i6.pdf seal 80,150,200,230': 'accepted',
  'pdfbox-stamp i6.pdf i7.pdf': 'stamped',
}

test('PDFBox and iText: validation data, time stamps, seals, streams and revocations', {
  skip: NO_JAVA,
}, async () => {
  run(`java -cp ${JARS.join(':')} Sign.java`, ...Object.keys(JAVA_STEPS))
  const verdicts: Record<string, string> = {}
  for (const step of Object.keys(JAVA_STEPS)) verdicts[step] = await judge(step.split(' ')[2] ?? '')
  assert.deepEqual(verdicts, JAVA_STEPS)
  assert.ok(read('b8.pdf').includes('/XRef'))
})

test('pyHanko: prepared fields, an initial, a seal, time stamps and object streams', {
  skip: NO_PYHANKO,
}, async () => {
  execFileSync(String(PYTHON), ['sign.py'], { cwd: folder, stdio: 'pipe' })
  for (const file of ['h2.pdf', 'h3.pdf', 'h4.pdf']) assert.equal(await judge(file), 'stamped', file)
  assert.ok(read('good.pdf').includes('/ObjStm'))
  assert.equal(await judge('good.pdf'), 'stamped')
  assert.equal(await judge('revoked.pdf'), 'dicabut')
})
