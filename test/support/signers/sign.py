"""Signs letter.pdf in the current folder with pyHanko: an initial, the signatory, a seal and a time stamp."""
from pyhanko.pdf_utils import generic
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.sign import fields, signers, timestamps


def key_of(name):
    return signers.SimpleSigner.load_pkcs12(name + ".p12", passphrase=b"test")


def step(source, target, act):
    with open(source, "rb") as given, open(target, "w+b") as output:
        writer = IncrementalPdfFileWriter(given)
        writer.stream_xrefs = True
        act(writer, output)


def prepare(writer, output):
    fields.append_signature_field(writer, fields.SigFieldSpec("initial", box=(250, 265, 285, 290)))
    fields.append_signature_field(writer, fields.SigFieldSpec("regent", box=(292, 268, 480, 328)))
    fields.append_signature_field(writer, fields.SigFieldSpec("seal", box=(80, 150, 200, 230)))
    writer.write(output)


def sign_as(name):
    about = signers.PdfSignatureMetadata(field_name=name, subfilter=fields.SigSeedSubFilter.PADES)
    return lambda writer, output: signers.sign_pdf(writer, about, key_of(name), timestamper=clock, output=output)


def stamp(writer, output):
    signers.PdfTimeStamper(clock).timestamp_pdf(writer, "sha256", output=output)


def add_list(name):
    def act(writer, output):
        with open(name + ".crl", "rb") as given:
            stream = writer.add_object(generic.StreamObject(stream_data=given.read()))
        store = generic.DictionaryObject({generic.pdf_name("/CRLs"): generic.ArrayObject([stream])})
        writer.root[generic.pdf_name("/DSS")] = writer.add_object(store, obj_stream=writer.prepare_object_stream())
        writer.update_root()
        writer.write(output)

    return act


clock = timestamps.DummyTimeStamper(key_of("clock").signing_cert, key_of("clock").signing_key)
step("letter.pdf", "h0.pdf", prepare)
step("h0.pdf", "h1.pdf", sign_as("initial"))
step("h1.pdf", "h2.pdf", sign_as("regent"))
step("h2.pdf", "h3.pdf", sign_as("seal"))
step("h3.pdf", "h4.pdf", stamp)
step("h4.pdf", "good.pdf", add_list("good"))
step("h4.pdf", "revoked.pdf", add_list("revoked"))
