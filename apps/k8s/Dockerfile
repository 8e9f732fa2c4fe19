# Build in the root of the repository: docker build -f apps/k8s/Dockerfile -t registry.example.com/gc-k8s:1 .
FROM node:26-slim AS build
WORKDIR /app
COPY package.json pnpm-lock.yaml pnpm-workspace.yaml ./
COPY packages packages
COPY apps/k8s apps/k8s
RUN npx --yes pnpm@12.32.0 install --frozen-lockfile --prod --no-optional --shamefully-hoist --filter-prod "@gc/k8s..."

FROM node:26-slim
ENV NODE_ENV=production
WORKDIR /app
COPY --from=build /app /app
USER 1000:1000
EXPOSE 4370 8080
CMD ["node", "apps/k8s/src/main.ts"]
