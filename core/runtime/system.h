// The interfaces through which a whole program reaches the outside world. The included headers
// document them.
#ifndef PAXOSSTORE_CORE_RUNTIME_SYSTEM_H_
#define PAXOSSTORE_CORE_RUNTIME_SYSTEM_H_

#include <paxsim/runtime/file_system.h>
#include <paxsim/runtime/stream.h>
#include <paxsim/runtime/system.h>
#include <paxsim/runtime/tls.h>

#include "core/runtime/runtime.h"

namespace paxosstore {

using paxsim::Console;
using paxsim::Endpoint;
using paxsim::EventLoop;
using paxsim::FileInfo;
using paxsim::FileSystem;
using paxsim::IsLoopbackAddress;
using paxsim::IsNumericAddress;
using paxsim::kTlsAlertRecord;
using paxsim::kTlsHandshakeRecord;
using paxsim::kTlsRecordBytesMax;
using paxsim::Listener;
using paxsim::Pending;
using paxsim::ProcessLimits;
using paxsim::ProcessUsage;
using paxsim::Program;
using paxsim::SequentialFile;
using paxsim::Signal;
using paxsim::Stream;
using paxsim::StreamDone;
using paxsim::Streams;
using paxsim::System;
using paxsim::Thread;
using paxsim::TlsContext;
using paxsim::TlsFiles;
using paxsim::TlsSession;
using paxsim::ToString;

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_RUNTIME_SYSTEM_H_
