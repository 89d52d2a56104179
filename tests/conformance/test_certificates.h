// Creates real certificates in memory, also invalid ones.
#ifndef PAXOSSTORE_TESTS_CONFORMANCE_TEST_CERTIFICATES_H_
#define PAXOSSTORE_TESTS_CONFORMANCE_TEST_CERTIFICATES_H_

#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <memory>
#include <string>

#include "core/base/check.h"
#include "core/runtime/system.h"

namespace paxosstore {

struct TestCertificate {
  std::string names = "URI:urn:paxosstore:node:1,IP:127.0.0.1";
  long from_day = -1, until_day = 30;  // relative to now
  std::string purposes = "serverAuth,clientAuth";
};

class TestAuthority {
 public:
  explicit TestAuthority(const std::string& name = "ca")
      : own_(Draft(name, key_.get(), {.until_day = 60})) {
    Extend(own_.get(), NID_basic_constraints, "critical,CA:TRUE");
    pem_ = Sign(own_.get());
  }

  // Returns the files of a node that this authority has certified, and that trusts it.
  TlsFiles Issue(const TestCertificate& wanted = {}) const {
    const std::shared_ptr<EVP_PKEY> key = NewKey();
    const std::shared_ptr<X509> issued = Draft("node", key.get(), wanted);
    Extend(issued.get(), NID_subject_alt_name, wanted.names);
    Extend(issued.get(), NID_ext_key_usage, wanted.purposes);
    const std::string key_pem = Written([&](BIO* to) {
      PEM_write_bio_PrivateKey(to, key.get(), nullptr, nullptr, 0, nullptr, nullptr);
    });
    return {{"node.crt", Sign(issued.get())}, {"node.key", key_pem}, {"ca.crt", pem_}, true};
  }

 private:
  static std::shared_ptr<EVP_PKEY> NewKey() {
    return {EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"), EVP_PKEY_free};
  }

  static std::shared_ptr<X509> Draft(const std::string& name, EVP_PKEY* key,
                                     const TestCertificate& wanted) {
    const std::shared_ptr<X509> draft(X509_new(), X509_free);
    X509_set_version(draft.get(), X509_VERSION_3);
    X509_set_pubkey(draft.get(), key);
    X509_gmtime_adj(X509_getm_notBefore(draft.get()), wanted.from_day * 86'400);
    X509_gmtime_adj(X509_getm_notAfter(draft.get()), wanted.until_day * 86'400);
    X509_NAME_add_entry_by_txt(X509_get_subject_name(draft.get()), "CN", MBSTRING_ASC,
                               reinterpret_cast<const unsigned char*>(name.c_str()), -1, -1, 0);
    return draft;
  }

  static void Extend(X509* draft, int kind, const std::string& value) {
    X509_EXTENSION* const extension = X509V3_EXT_conf_nid(nullptr, nullptr, kind, value.c_str());
    CHECK(extension != nullptr);
    X509_add_ext(draft, extension, -1);
    X509_EXTENSION_free(extension);
  }

  template <typename Write>
  static std::string Written(Write write) {
    const std::shared_ptr<BIO> memory(BIO_new(BIO_s_mem()), BIO_free);
    write(memory.get());
    char* data = nullptr;
    const long size = BIO_get_mem_data(memory.get(), &data);
    return std::string(data, data + size);
  }

  std::string Sign(X509* draft) const {
    X509_set_issuer_name(draft, X509_get_subject_name(own_.get()));
    X509_sign(draft, key_.get(), nullptr);
    return Written([draft](BIO* to) { PEM_write_bio_X509(to, draft); });
  }

  const std::shared_ptr<EVP_PKEY> key_ = NewKey();
  const std::shared_ptr<X509> own_;
  std::string pem_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_CONFORMANCE_TEST_CERTIFICATES_H_
