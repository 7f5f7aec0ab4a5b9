import com.itextpdf.text.Rectangle;
import com.itextpdf.text.pdf.*;
import com.itextpdf.text.pdf.security.*;
import java.io.*;
import java.math.BigInteger;
import java.nio.file.*;
import java.security.*;
import java.security.cert.Certificate;
import java.util.*;
import org.apache.pdfbox.cos.*;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.interactive.digitalsignature.PDSignature;
import org.bouncycastle.cert.jcajce.JcaCertStore;
import org.bouncycastle.cms.*;
import org.bouncycastle.cms.jcajce.JcaSimpleSignerInfoGeneratorBuilder;
import org.bouncycastle.tsp.*;

/** Signs with PDFBox and iText. Each argument is one step: `what input output name [more]`, in the current folder. */
public class Sign {
  public static void main(String[] steps) throws Exception {
    for (String step : steps) {
      String[] words = step.split(" ");
      try (OutputStream out = new FileOutputStream(words[2])) {
        if (words[0].equals("itext")) useItext(words, out);
        else usePdfbox(words, out);
      }
    }
  }

  static void usePdfbox(String[] words, OutputStream out) throws Exception {
    try (PDDocument document = PDDocument.load(new File(words[1]))) {
      if (words[0].equals("pdfbox-streams")) document.getDocument().setIsXRefStream(true);
      PDSignature signature = new PDSignature();
      signature.setFilter(PDSignature.FILTER_ADOBE_PPKLITE);
      if (words[0].equals("pdfbox-dss")) addStore(document, words[3], words[4]);
      else if (words[0].equals("pdfbox-stamp")) {
        signature.setType(COSName.DOC_TIME_STAMP);
        signature.setSubFilter(COSName.getPDFName("ETSI.RFC3161"));
        document.addSignature(signature, content -> stamp(content.readAllBytes()));
      } else {
        signature.setSubFilter(PDSignature.SUBFILTER_ADBE_PKCS7_DETACHED);
        document.addSignature(signature, content -> sign(words[3], content.readAllBytes()));
      }
      document.saveIncremental(out);
    }
  }

  static void addStore(PDDocument document, String key, String file) throws Exception {
    COSStream stream = document.getDocument().createCOSStream();
    try (OutputStream out = stream.createOutputStream(COSName.FLATE_DECODE)) {
      out.write(Files.readAllBytes(Path.of(file)));
    }
    COSArray list = new COSArray();
    list.add(stream);
    COSDictionary store = new COSDictionary();
    store.setItem(key, list);
    COSDictionary catalogue = document.getDocumentCatalog().getCOSObject();
    catalogue.setItem("DSS", store);
    catalogue.setNeedToBeUpdated(true);
  }

  /** More: the corners of the picture, and a revocation list for the signature to carry. */
  static void useItext(String[] words, OutputStream out) throws Exception {
    PdfStamper stamper = PdfStamper.createSignature(new PdfReader(words[1]), out, '\0', null, true);
    int[] at = Arrays.stream(words[4].split(",")).mapToInt(Integer::parseInt).toArray();
    PdfSignatureAppearance picture = stamper.getSignatureAppearance();
    picture.setVisibleSignature(new Rectangle(at[0], at[1], at[2], at[3]), 1, null);
    List<CrlClient> lists = new ArrayList<>();
    if (words.length > 5) lists.add(new CrlClientOffline(Files.readAllBytes(Path.of(words[5]))));
    KeyStore.PrivateKeyEntry key = keyOf(words[3]);
    MakeSignature.signDetached(picture, new BouncyCastleDigest(),
        new PrivateKeySignature(key.getPrivateKey(), "SHA-256", null), key.getCertificateChain(), lists, null, null, 0,
        MakeSignature.CryptoStandard.CMS);
  }

  static KeyStore.PrivateKeyEntry keyOf(String name) throws Exception {
    char[] password = "test".toCharArray();
    KeyStore store = KeyStore.getInstance(new File(name + ".p12"), password);
    return (KeyStore.PrivateKeyEntry) store.getEntry(name, new KeyStore.PasswordProtection(password));
  }

  static byte[] sign(String name, byte[] content) throws IOException {
    try {
      KeyStore.PrivateKeyEntry key = keyOf(name);
      CMSSignedDataGenerator generator = new CMSSignedDataGenerator();
      generator.addSignerInfoGenerator(new JcaSimpleSignerInfoGeneratorBuilder()
          .build("SHA256withRSA", key.getPrivateKey(), (java.security.cert.X509Certificate) key.getCertificate()));
      generator.addCertificates(new JcaCertStore(Arrays.<Certificate>asList(key.getCertificateChain())));
      return generator.generate(new CMSProcessableByteArray(content), false).getEncoded();
    } catch (Exception error) {
      throw new IOException(error);
    }
  }

  /** OpenSSL is the time-stamping authority. */
  static byte[] stamp(byte[] content) throws IOException {
    try {
      TimeStampRequestGenerator generator = new TimeStampRequestGenerator();
      generator.setCertReq(true);
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(content);
      Files.write(Path.of("query.der"), generator.generate(TSPAlgorithms.SHA256, digest, BigInteger.ONE).getEncoded());
      String command = "openssl ts -reply -config openssl.cnf -queryfile query.der -token_out";
      return new ProcessBuilder(command.split(" ")).start().getInputStream().readAllBytes();
    } catch (GeneralSecurityException error) {
      throw new IOException(error);
    }
  }
}
