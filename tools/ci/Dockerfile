# An image with paxsim and the scenarios, for clusters that run containers. From the top of the tree:
#
#   docker build -f tools/ci/Dockerfile -t paxsim .
#   docker run --rm paxsim campaign scenarios --seeds 1000
FROM debian:12 AS build
WORKDIR /paxosstore
# The packages are a layer of their own, which lasts until one more is wanted.
COPY tools/setup tools/common.sh tools/
RUN tools/setup
COPY . .
RUN tools/build dev paxsim

FROM debian:12-slim
RUN apt-get update \
    && apt-get install -y --no-install-recommends libabsl20220623 libboost-context1.81.0 libcrypt1 libfuse3-3 libhiredis0.14 libisal2 libjemalloc2 liblz4-1 libnghttp2-14 libprotobuf32 libsodium23 libssl3 libspdlog1.10 libstdc++6 libzstd1 \
    && rm -rf /var/lib/apt/lists/*
COPY --from=build /paxosstore/build/dev/bin/paxsim /usr/local/bin/
COPY --from=build /paxosstore/scenarios /paxosstore/scenarios
# A campaign of `scenarios` means the folder here, whatever the shell.
WORKDIR /paxosstore
USER 1000:1000
# No shell in between: signals have to reach paxsim, which ends properly at SIGTERM.
ENTRYPOINT ["paxsim"]
CMD ["--help"]
