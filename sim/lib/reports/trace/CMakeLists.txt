set(out "${CMAKE_CURRENT_BINARY_DIR}")
# These files are concatenated into one script in this order. What a file uses at load time must be defined in an
# earlier file.
set(script
  strict data notes intervals time_scale states words details events filter search led_here links lanes palette paint
  paint_nodes paint_notes paint_messages paint_clients diagram overview camera panel panel_state table controls legend main)
list(TRANSFORM script PREPEND script/)
list(TRANSFORM script APPEND .js)
paxosstore_embed_text(OUT "${out}/script.cc" NAME kTraceScript SCRIPT FILES ${script})
paxosstore_embed_text(OUT "${out}/style.cc" NAME kTraceStyle FILES page.css)
paxosstore_embed_text(OUT "${out}/body.cc" NAME kTraceBody FILES body.html)

paxosstore_library(paxsim_trace_reports
  SOURCES note_ends.cc page.cc perfetto.cc trace_json.cc trace_words.cc
    "${out}/script.cc" "${out}/style.cc" "${out}/body.cc"
  LINK paxsim_reports paxsim_trace nlohmann_json::nlohmann_json absl::flat_hash_map absl::str_format absl::strings)
