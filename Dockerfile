# The image of a node, a lab and a hunt (docs/containers.md).
FROM docker.io/library/node:26-bookworm-slim AS build
WORKDIR /src
COPY package.json package-lock.json ./
RUN npm ci --ignore-scripts --no-audit --no-fund
COPY . .
RUN npm run -s build && npm pack --ignore-scripts --silent && tar xzf lightcone-*.tgz \
  && chmod +x package/main/start.mjs

FROM docker.io/library/node:26-bookworm-slim
RUN ln -s /app/main/start.mjs /usr/local/bin/lightcone && install -d -o 1000 -g 1000 /data
LABEL org.opencontainers.image.title="Lightcone" \
  org.opencontainers.image.description="A node of Lightcone's store, its lab, and its hunts" \
  org.opencontainers.image.version="0.10.10" \
  org.opencontainers.image.licenses="MIT" \
  org.opencontainers.image.base.name="docker.io/library/node:26-bookworm-slim"
# A container that is stopped usually comes back, so its node keeps its place on the ring.
ENV LIGHTCONE_ON_TERMINATE=stay \
  LIGHTCONE_HOST=0.0.0.0 \
  LIGHTCONE_DATA_DIR=/data \
  XDG_DATA_HOME=/data
COPY --from=build /src/package /app
# A number, because Kubernetes cannot tell from a name that the user is not root.
USER 1000:1000
WORKDIR /data
EXPOSE 8081 4747
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s CMD ["node", "/app/assets/deploy/health.mjs"]
ENTRYPOINT ["lightcone"]
CMD ["--help"]
